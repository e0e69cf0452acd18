/// The client of the simulated payment provider.
@NullMarked
package com.winemall.order.payments.simulator;

import org.jspecify.annotations.NullMarked;
