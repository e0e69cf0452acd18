/// Simulators of the systems that the mall depends on and does not own.
@NullMarked
package com.winemall.simulators;

import org.jspecify.annotations.NullMarked;
