package com.winemall.order.orders.adjustment;

import com.winemall.order.orders.core.billing.Quote;
import com.winemall.order.orders.web.OrderView.OrderSaving;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The financial effect of removing items from an order.
///
/// @param refund the refund amount, in minor units of the shop's currency; 0 for an unpaid order
/// @param total the total for the remaining items, in minor units of the shop's currency
/// @param discountLost the discount lost by falling below a minimum or breaking a mixed case, in
///   minor units of the shop's currency
/// @param savingLost the part of `discountLost` that came from automatic discounts and mixed cases,
///   in minor units of the shop's currency
/// @param promoCodeLost the part of `discountLost` that came from the promo code, in minor units of
///   the shop's currency
/// @param deliveryCostAdded the delivery cost added by falling below the free delivery threshold,
///   in minor units of the shop's currency
/// @param shortfall the cost of the remaining items beyond the amount paid, in minor units of the
///   shop's currency. If it is positive, the customer cannot cancel the items
/// @param lostSavings the savings that `savingLost` comes from, each with the amount that the order
///   shows for it
/// @param promoCodeDiscount the amount that the order shows for the promo code, in minor units of
///   the shop's currency; present only with `promoCodeLost`
public record QuoteView(
        long refund,
        long total,
        long discountLost,
        long savingLost,
        long promoCodeLost,
        long deliveryCostAdded,
        long shortfall,
        @Nullable List<OrderSaving> lostSavings,
        @Nullable Long promoCodeDiscount) {

    public static QuoteView of(Quote quote) {

        var repricing = quote.repricing();
        var savings = repricing.savings();
        return new QuoteView(
                quote.refund(),
                quote.total(),
                repricing.discountLost(),
                repricing.savingLost(),
                repricing.promoCodeLost(),
                repricing.deliveryAdded(),
                quote.shortfall(),
                savings == null
                        ? null
                        : savings.stream()
                                .map(it -> new OrderSaving(it.name(), it.amount()))
                                .toList(),
                repricing.promoCodeDiscount());
    }
}
