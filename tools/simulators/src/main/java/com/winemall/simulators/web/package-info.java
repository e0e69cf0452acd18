/// What every simulator has: a behaviour that can be changed, and problem responses.
@NullMarked
package com.winemall.simulators.web;

import org.jspecify.annotations.NullMarked;
