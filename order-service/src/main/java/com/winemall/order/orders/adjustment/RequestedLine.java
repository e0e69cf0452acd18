package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A line item to cancel, refund or replace.
///
/// @param productId the product ID
/// @param quantity the number of units (bottles or cases)
public record RequestedLine(
        @NotNull UUID productId, @Min(1) @Max(RequestedLine.QUANTITY_MAX) int quantity) {

    static final int QUANTITY_MAX = 999;

    public static List<OrderLine> toOrderLines(@Nullable List<RequestedLine> lines) {
        return lines == null
                ? List.of()
                : lines.stream()
                        .map(line ->
                                new OrderLine(new ProductId(line.productId()), line.quantity()))
                        .toList();
    }
}
