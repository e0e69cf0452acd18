package com.winemall.contracts.pricing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Bottles;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The delivery rate of one zone (ADR 82). An order keeps the rate of its zone, and both the saga
/// and order-service compute with it.
///
/// @param zone the zone name; absent if the shop has a flat rate
/// @param prices the prices, from the smallest parcel to the largest
/// @param freeFrom the free delivery threshold: a subtotal in minor units, before any coupon
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveryRate(
        @Nullable String zone, List<DeliveryPrice> prices, @Nullable Long freeFrom) {

    /// @throws IllegalArgumentException if a larger parcel costs less, because removing a bottle
    ///   could then raise the cost
    public DeliveryRate {
        prices = List.copyOf(prices);
        for (int i = 1; i < prices.size(); i++) {
            if (prices.get(i).cost() < prices.get(i - 1).cost()) {
                throw new IllegalArgumentException("a larger parcel costs less: " + prices);
            }
        }
    }

    /// Returns a rate with one price for any number of bottles.
    public static DeliveryRate flat(long cost, @Nullable Long freeFrom) {
        return new DeliveryRate(null, List.of(new DeliveryPrice(null, cost)), freeFrom);
    }

    /// @param subtotal the price of the wines before a coupon, in minor units
    /// @return the delivery cost in minor units
    public long costOf(Bottles bottles, long subtotal) {
        return freeFrom != null && subtotal >= freeFrom ? 0 : listPriceOf(bottles);
    }

    /// Returns the cost in minor units that applies unless delivery is free. Bottles that do not
    /// fit into the largest parcel travel in further ones.
    public long listPriceOf(Bottles bottles) {
        int count = bottles.count();
        if (count == 0) {
            return 0;
        }
        for (var price : prices) {
            if (price.upTo() == null || count <= price.upTo()) {
                return price.cost();
            }
        }
        var largest = prices.getLast();
        int size = Objects.requireNonNull(largest.upTo());
        return Math.multiplyExact(largest.cost(), count / size)
                + listPriceOf(new Bottles(count % size));
    }

    /// Returns whether further bottles can make the delivery cheaper.
    public boolean canFallWithMoreBottles() {
        return freeFrom != null;
    }

    /// Returns the price of the smallest parcel, in minor units.
    public long lowestPrice() {
        return prices.getFirst().cost();
    }
}
