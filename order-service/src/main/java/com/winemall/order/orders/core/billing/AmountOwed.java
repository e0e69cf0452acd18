package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Order;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What an order owes, in minor units. [Box] computes it.
///
/// @param bill the bill; without units if the order has ended
/// @param deducted the amount that staff withheld from refunds
public record AmountOwed(Bill bill, long deducted) {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /// @param box all orders of a box in any status, or one order that travels alone
    public static Map<OrderId, AmountOwed> of(List<Order> box) {
        var owed = Box.of(box).owed();
        return box.stream()
                .collect(
                        Collectors.toMap(
                                Order::id,
                                it ->
                                        new AmountOwed(
                                                owed.member(it.id()).bill(),
                                                it.status().isEnded()
                                                        ? 0
                                                        : it.billing().basis().deducted())));
    }

    /// For a paid order, this is its payment less all its refunds.
    public long amount() {
        return bill.total() + deducted;
    }

    /// @param percent the VAT rate, as a percentage of the net price; null counts as 0
    public static long vatIn(long gross, @Nullable BigDecimal percent) {
        return percent == null
                ? 0
                : BigDecimal.valueOf(gross)
                        .multiply(percent)
                        .divide(HUNDRED.add(percent), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }
}
