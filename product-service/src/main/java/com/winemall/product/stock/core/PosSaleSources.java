package com.winemall.product.stock.core;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.function.UnaryOperator;

/// The sources of the units sold at the point of sale (POS).
///
/// @param free the number of units taken from unreserved stock
/// @param sales the units taken from releases and allocations
/// @param unpaidOrders the units taken from unpaid orders, which are cancelled
/// @param paidOrders the units taken from paid orders, which remain short until staff resolve them
/// @param unknown the number of units missing from the inventory records, which are recorded as
///   found
@RecordBuilder
public record PosSaleSources(
        int free,
        List<FromSale> sales,
        List<FromOrder> unpaidOrders,
        List<FromOrder> paidOrders,
        int unknown)
        implements PosSaleSourcesBuilder.With {

    public static final PosSaleSources NOTHING =
            new PosSaleSources(0, List.of(), List.of(), List.of(), 0);

    /// Replaces the ID of each offer item with that of its offer.
    public PosSaleSources withOffers(UnaryOperator<SaleId> offerOf) {
        var offers =
                sales.stream()
                        .map(it -> new FromSale(offerOf.apply(it.saleId), it.quantity, it.promised))
                        .toList();
        return withSales(offers);
    }

    /// The units taken from a release or allocation.
    ///
    /// @param saleId the sale ID
    /// @param quantity the number of units taken
    /// @param promised whether the units were assigned to customers on an allocation list
    public record FromSale(SaleId saleId, int quantity, boolean promised) {}

    /// The units taken from an order.
    ///
    /// @param orderId the order ID
    /// @param quantity the number of units taken
    public record FromOrder(OrderId orderId, int quantity) {}
}
