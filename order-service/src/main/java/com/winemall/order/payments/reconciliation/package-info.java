/// Compares our payments with the payment provider's ledger.
@NullMarked
package com.winemall.order.payments.reconciliation;

import org.jspecify.annotations.NullMarked;
