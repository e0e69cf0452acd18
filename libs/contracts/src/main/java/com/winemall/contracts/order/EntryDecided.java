package com.winemall.contracts.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WireName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The result of a customer's entry to a sale.
///
/// @param outcome the outcome returned to the customer, such as ADMITTED or SOLD_OUT
/// @param number the 1-based position among the admitted customers
@WireName("EntryDecided")
public record EntryDecided(
        SaleId saleId,
        CustomerId customerId,
        String outcome,
        @Nullable OrderId orderId,
        @Nullable Long number,
        Instant decidedAt)
        implements Message {
    @Override
    public String key() {
        return saleId.toString();
    }

    public static EntryDecided withoutOrder(
            SaleId saleId, CustomerId customerId, String outcome, Instant decidedAt) {
        return new EntryDecided(saleId, customerId, outcome, null, null, decidedAt);
    }
}
