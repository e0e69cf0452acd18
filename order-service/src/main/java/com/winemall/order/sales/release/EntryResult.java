package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The result of a customer's entry to a sale, for the entry history.
///
/// @param outcome the outcome returned to the customer, such as ADMITTED or SOLD_OUT
/// @param number the 1-based position among the admitted customers
record EntryResult(
        SaleId saleId,
        CustomerId customerId,
        String outcome,
        @Nullable OrderId orderId,
        @Nullable Long number,
        Instant decidedAt) {

    static EntryResult withoutOrder(
            SaleId saleId, CustomerId customerId, String outcome, Instant decidedAt) {
        return new EntryResult(saleId, customerId, outcome, null, null, decidedAt);
    }
}
