package com.winemall.coupon;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import java.util.List;
import java.util.UUID;

/// Order lines for tests of redemptions.
public final class Lines {

    public static final ProductId RED = new ProductId(new UUID(4, 1));
    public static final ProductId DISCOUNTED_RED = new ProductId(new UUID(4, 2));
    public static final ProductId WHITE = new ProductId(new UUID(4, 3));

    /// Costs 6,700 after automatic discounts.
    public static final List<DiscountableLine> MIXED =
            List.of(
                    new DiscountableLine(RED, "RED", 2_000, true),
                    new DiscountableLine(DISCOUNTED_RED, "RED", 4_000, false),
                    new DiscountableLine(WHITE, "WHITE", 700, true));

    public static final long MIXED_LIST_PRICE = 7_700;

    private Lines() {}

    /// One line of red wine at full price.
    public static List<DiscountableLine> costing(long amount) {
        return List.of(new DiscountableLine(RED, "RED", amount, true));
    }
}
