/// The client of the simulated payment provider.
@NullMarked
package com.winemall.order.providers.simulator;

import org.jspecify.annotations.NullMarked;
