package com.winemall.order.ordering.web;

import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.core.FulfilmentSettings;
import com.winemall.order.core.LineItem;
import com.winemall.order.core.Order;
import com.winemall.order.core.OrderTimes;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/orders`.
///
/// @param termsVersion of the merchant's terms that the customer was shown
record NewOrder(
        @NotNull @Size(min = 1, max = NewOrder.LINES_MAX) List<@NotNull @Valid Line> lines,
        @Nullable @Size(min = 1, max = 64) String couponCode,
        @Nullable WhenOutOfStock whenOutOfStock,
        @Nullable @Valid NewFulfilment fulfilment,
        @Nullable @Size(min = 1, max = 40) String termsVersion) {

    static final int LINES_MAX = 20;
    static final int QUANTITY_MAX = 999;

    /// @param shownPrice in minor units, of one unit, as the customer has seen it
    record Line(
            @NotNull UUID productId,
            @Min(1) @Max(NewOrder.QUANTITY_MAX) int quantity,
            @Nullable @Min(0) Long shownPrice) {}

    void requireOneLineToReserve() {
        if (whenOutOfStock == WhenOutOfStock.RESERVE && lines.size() != 1) {
            throw ProblemException.invalid(
                    "lines", "must be exactly one with whenOutOfStock RESERVE");
        }
    }

    Order order(
            OrderId id,
            CustomerId customer,
            OrderTimes times,
            FulfilmentSettings settings,
            String home,
            Instant now,
            @Nullable String traceparent,
            Order.@Nullable Staff placedBy) {
        return Order.placed(
                id,
                customer,
                lines.stream()
                        .map(line ->
                                LineItem.ordered(
                                        new ProductId(line.productId()),
                                        line.quantity(),
                                        line.shownPrice()))
                        .toList(),
                whenOutOfStock == null ? WhenOutOfStock.CANCEL : whenOutOfStock,
                new Order.Checkout(
                        couponCode == null ? null : new CouponCode(couponCode),
                        termsVersion,
                        traceparent,
                        placedBy),
                fulfilment == null ? null : fulfilment.resolve(settings, home, "fulfilment."),
                times,
                now);
    }
}
