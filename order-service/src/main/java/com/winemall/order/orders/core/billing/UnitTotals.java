package com.winemall.order.orders.core.billing;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/// Units that a customer keeps or could have kept, as the sums on which their price depends.
/// Amounts are in minor units.
///
/// @param counted the subtotal that is compared with the minimums. It includes the units that are
///   missing through the shop's fault
@Internal
@RecordBuilder
public record UnitTotals(long counted, int bottles, long price, long priceWithoutCoupon)
        implements UnitTotalsBuilder.With {

    static final UnitTotals NONE = new UnitTotals(0, 0, 0, 0);

    /// Caps the combinations per list. It is enough for twelve returned units.
    static final int COMBINATIONS_MAX = 4_096;

    /// Goodwill stays with these units in full, so the others are worth what was paid for them.
    ///
    /// @param line the units with their saving and their share of the coupon
    static UnitTotals of(LineItem line, BillingBasis.Line facts) {
        int units = line.quantity();
        return new UnitTotals(
                line.withUnits(units + facts.removedByShop()).amount(),
                line.bottles().count(),
                Math.max(0, line.price() - facts.goodwill()),
                Math.max(0, line.price() + line.couponShare() - facts.goodwill()));
    }

    /// Returns the sums that result from taking one selection of each list. If there are too many,
    /// the sequence of the lists decides which are left out. The sum of the first selection of each
    /// list is always included.
    static List<UnitTotals> combinations(Stream<List<UnitTotals>> choices) {
        return choices.reduce(
                List.of(NONE),
                (sums, next) ->
                        sums.stream()
                                .flatMap(sum -> next.stream().map(sum::plus))
                                .limit(COMBINATIONS_MAX)
                                .distinct()
                                .toList());
    }

    UnitTotals plus(UnitTotals other) {
        return new UnitTotals(
                counted + other.counted,
                bottles + other.bottles,
                price + other.price,
                priceWithoutCoupon + other.priceWithoutCoupon);
    }

    UnitTotals withCouponFrom(long minimum) {
        return counted < minimum ? withPrice(priceWithoutCoupon) : this;
    }

    public long deliveryAt(DeliveryRate rate) {
        return rate.costOf(new Bottles(bottles), counted);
    }
}
