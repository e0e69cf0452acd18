/// Simulates a relay of the public beacon drand.
@NullMarked
package com.winemall.simulators.beacon;

import org.jspecify.annotations.NullMarked;
