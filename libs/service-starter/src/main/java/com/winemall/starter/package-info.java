/// The Spring Boot starter that all services share. This package has the clock, the IDs and the
/// component lifecycle, which the other packages use.
@NullMarked
package com.winemall.starter;

import org.jspecify.annotations.NullMarked;
