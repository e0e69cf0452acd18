package com.winemall.order.backoffice.statement;

import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.adjustments.Adjustment;
import com.winemall.order.orders.core.offlinepayments.WithdrawnPayment;
import com.winemall.order.orders.core.refunds.ReturnedMoney;
import java.time.Instant;
import java.util.List;

/// Does what [MoneyMovements] does, for rows in memory. It is in this package to reach the real
/// [PaidOrder].
public final class SimulatedStatement {

    private SimulatedStatement() {}

    public static List<Booking> bookingsOf(Order order, WithdrawnPayment payment) {
        var correction =
                new PaidOrder.Returned(
                        payment.withdrawnAt(), Booking.Kind.CORRECTION, payment.amount());
        return new PaidOrder(
                        order.id(),
                        order.customerId(),
                        order.saleId(),
                        false,
                        payment.bill(),
                        0,
                        payment.country(),
                        order.conditions().vatPercent(),
                        payment.paidAt(),
                        payment.amount(),
                        null,
                        payment.method(),
                        List.of(),
                        List.of(correction))
                .bookings();
    }

    public static List<Booking> bookingsOf(
            Order order,
            Instant paidAt,
            long paid,
            List<Adjustment> adjustments,
            List<ReturnedMoney> ledger) {
        var reduced =
                adjustments.stream()
                        .filter(it -> !it.requestedAt().isBefore(paidAt) || it.amount() > 0)
                        .map(it -> new PaidOrder.Adjusted(it.before(), it.after(), it.amount()))
                        .toList();
        var returned =
                ledger.stream()
                        .map(it ->
                                new PaidOrder.Returned(
                                        it.at(),
                                        Booking.Kind.valueOf(it.kind().name()),
                                        it.amount()))
                        .toList();
        return new PaidOrder(
                        order.id(),
                        order.customerId(),
                        order.saleId(),
                        order.status().isEnded(),
                        order.bill(),
                        order.billing().keptForBox(),
                        null,
                        order.conditions().vatPercent(),
                        paidAt,
                        paid,
                        null,
                        PaymentMethod.PROVIDER,
                        reduced,
                        returned)
                .bookings();
    }
}
