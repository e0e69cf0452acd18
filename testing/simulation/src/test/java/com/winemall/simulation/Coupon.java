package com.winemall.simulation;

import com.winemall.coupon.campaign.Discount;
import com.winemall.coupon.campaign.Discount.Kind;

/// The coupons of the [SimulatedShop], as the merchant advertises them.
enum Coupon {
    NONE("no coupon", 0, 0, 0),
    THIRTY_PERCENT("a coupon for 30 % from 300,000", 300_000, 30, Long.MAX_VALUE),
    TEN_PERCENT("a coupon for 10 %, up to 15,000", 0, 10, 15_000),
    TWENTY_THOUSAND("a coupon for 20,000 from 100,000", 100_000, 100, 20_000),
    FIFTY_THOUSAND("a coupon for 50,000", 0, 100, 50_000);

    final long minimum;
    private final String label;
    private final long percent;
    private final long max;

    Coupon(String label, long minimum, long percent, long max) {
        this.label = label;
        this.minimum = minimum;
        this.percent = percent;
        this.max = max;
    }

    /// Returns what the coupon takes off the price of these bottles.
    long on(Bottles bottles) {
        return on(bottles, bottles.listPrice());
    }

    /// @param price the price of the bottles after automatic discounts
    long on(Bottles bottles, long price) {
        return bottles.listPrice() < minimum ? 0 : Math.min(max, price * percent / 100);
    }

    /// Returns the discount as coupon-service stores it.
    Discount discount() {
        return percent == 100
                ? new Discount(Kind.AMOUNT, max, null)
                : new Discount(Kind.PERCENT, percent, max);
    }

    @Override
    public String toString() {
        return label;
    }
}
