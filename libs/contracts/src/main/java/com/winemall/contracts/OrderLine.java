package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A quantity of one wine.
///
/// @param unitPrice the unit price agreed with the customer, in minor units; absent for the list
///   price
/// @param itemId the offer item whose allotment supplies the line; absent for the order's `saleId`
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderLine(
        ProductId productId, int quantity, @Nullable Long unitPrice, @Nullable SaleId itemId) {

    public OrderLine(ProductId productId, int quantity, @Nullable Long unitPrice) {
        this(productId, quantity, unitPrice, null);
    }

    public OrderLine(ProductId productId, int quantity) {
        this(productId, quantity, null);
    }

    /// Returns the units of a wine in all of these lines.
    public static int quantityOf(ProductId wine, List<OrderLine> lines) {
        return lines.stream()
                .filter(it -> it.productId.equals(wine))
                .mapToInt(OrderLine::quantity)
                .sum();
    }

    /// Returns the sale from whose allotment an order draws a wine, or null for the catalogue.
    ///
    /// @param saleId the sale ID of the order that has these lines
    public static @Nullable SaleId saleOf(
            ProductId wine, List<OrderLine> lines, @Nullable SaleId saleId) {
        for (var line : lines) {
            if (line.itemId != null && line.productId.equals(wine)) {
                return line.itemId;
            }
        }
        return saleId;
    }
}
