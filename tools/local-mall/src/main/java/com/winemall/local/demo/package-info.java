/// Scenarios that run against the mall and check the result.
@NullMarked
package com.winemall.local.demo;

import org.jspecify.annotations.NullMarked;
