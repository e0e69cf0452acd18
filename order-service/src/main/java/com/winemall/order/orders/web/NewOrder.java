package com.winemall.order.orders.web;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.billing.LineItem;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/orders`.
///
/// @param confirmedAge the age that the customer has confirmed to have reached
/// @param termsVersion of the merchant's terms that the customer was shown; by default those in
///   force
record NewOrder(
        @NotNull @Size(min = 1, max = Order.LINES_MAX) List<@NotNull @Valid Line> lines,
        @Nullable @Size(min = 1, max = 64) String couponCode,
        @Nullable WhenOutOfStock whenOutOfStock,
        @Nullable @Valid NewFulfilment fulfilment,
        @Nullable @Size(min = 1, max = 40) String termsVersion,
        @Nullable @Min(18) @Max(25) Integer confirmedAge) {

    static final int QUANTITY_MAX = 999;

    /// @param shownPrice in minor units, of one unit, as the customer has seen it
    record Line(
            @NotNull UUID productId,
            @Min(1) @Max(NewOrder.QUANTITY_MAX) int quantity,
            @Nullable @Min(0) Long shownPrice) {

        LineItem item() {
            return LineItem.ordered(new ProductId(productId), quantity, shownPrice);
        }
    }

    void requireOneLineToBackorder() {
        if (whenOutOfStock == WhenOutOfStock.BACKORDER && lines.size() != 1) {
            throw ProblemException.invalid(
                    "lines", "must be exactly one with whenOutOfStock RESERVE");
        }
    }
}
