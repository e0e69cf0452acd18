/// The payment provider: authorizes, captures, voids and refunds.
@NullMarked
package com.winemall.simulators.payments;

import org.jspecify.annotations.NullMarked;
