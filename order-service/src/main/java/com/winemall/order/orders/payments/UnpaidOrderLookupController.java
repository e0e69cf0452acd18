package com.winemall.order.orders.payments;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LostTimeRules;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.DataLossGate;
import com.winemall.starter.clients.api.order.AbandonedOrderLookupApi;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.web.bind.annotation.RestController;

/// Tells other services what has become of unpaid orders, so that they need no clock of their own
/// (ADR 4). These paths have no route from outside.
@RestController
class UnpaidOrderLookupController implements PaymentDueLookupApi, AbandonedOrderLookupApi {

    /// Unless something is lost or down, a saga has long released its stock by then.
    private static final Duration COMPENSATION_MAX = Duration.ofMinutes(10);

    private final OrderRepository orders;
    private final Supplier<OrderSettings> settings;
    private final DataLossGate dataLossGate;
    private final Clock clock;

    UnpaidOrderLookupController(
            OrderRepository orders,
            Supplier<OrderSettings> settings,
            DataLossGate dataLossGate,
            Clock clock) {
        this.orders = orders;
        this.settings = settings;
        this.dataLossGate = dataLossGate;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public PaymentDue paymentDue(UUID id) {
        return orders.find(new OrderId(id))
                .map(this::paymentDueOf)
                .orElseGet(() -> new PaymentDue(State.NOT_DUE, null));
    }

    private PaymentDue paymentDueOf(Order order) {
        return switch (order.status()) {
            case NOTPAYED -> {
                var now = clock.instant();
                var deadline = LostTimeRules.deadlineToEmail(order, settings.get(), now);
                yield deadline.isAfter(now)
                        ? new PaymentDue(
                                order.awaitsEmail() ? State.AWAITS_REQUEST : State.DUE, deadline)
                        : new PaymentDue(State.UNDECIDED, null);
            }
            case PENDING, BACKORDERED, PAYING -> new PaymentDue(State.UNDECIDED, null);
            case PREPARING, SHIPPING, DELIVERED, READY, COLLECTED, STOCK_OUT, TIMEOUT, CANCELLED ->
                    new PaymentDue(State.NOT_DUE, null);
        };
    }

    /// After a data loss, the operator may still restore an order that seems to be over.
    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public Set<OrderId> abandonedAmong(Set<OrderId> ids) {
        if (dataLossGate.isSellingStopped()) {
            return Set.of();
        }
        var endedBefore = clock.instant().minus(COMPENSATION_MAX);
        var abandoned = new HashSet<>(ids);
        orders.findAll(ids).stream()
                .filter(it ->
                        !it.status().isEnded() || it.progress().updatedAt().isAfter(endedBefore))
                .forEach(it -> abandoned.remove(it.id()));
        return Set.copyOf(abandoned);
    }
}
