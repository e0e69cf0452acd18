/// Components that start and stop with the service: background threads, and state that is loaded at
/// the start.
@NullMarked
package com.winemall.starter.worker;

import org.jspecify.annotations.NullMarked;
