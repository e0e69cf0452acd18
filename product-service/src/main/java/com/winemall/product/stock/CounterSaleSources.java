package com.winemall.product.stock;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

/// Where the units of a sale at the counter come from.
///
/// @param free units that no order and no sale had
/// @param unpaidOrders these orders end
/// @param paidOrders these orders are short, until staff decide
/// @param unknown units that the books did not have; they are booked as found
@Schema(name = "Taking")
public record CounterSaleSources(
        int free,
        List<FromSale> sales,
        List<FromOrder> unpaidOrders,
        List<FromOrder> paidOrders,
        int unknown) {

    public static final CounterSaleSources NOTHING =
            new CounterSaleSources(0, List.of(), List.of(), List.of(), 0);

    /// Names the offers in place of their items.
    CounterSaleSources withOffers(OfferItems items) {
        var offers =
                sales.stream()
                        .map(it ->
                                new FromSale(items.offerOf(it.eventId), it.quantity, it.promised))
                        .toList();
        return new CounterSaleSources(free, offers, unpaidOrders, paidOrders, unknown);
    }

    /// @param promised whether the units were in the shares of an allocation's list
    public record FromSale(SaleId eventId, int quantity, boolean promised) {}

    public record FromOrder(OrderId orderId, int quantity) {}
}
