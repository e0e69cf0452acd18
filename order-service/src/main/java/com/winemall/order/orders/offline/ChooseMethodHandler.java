package com.winemall.order.orders.offline;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.Choice;
import com.winemall.order.orders.limits.OrderLimitPolicy;
import com.winemall.order.orders.payments.PayerListener;
import com.winemall.order.orders.payments.PaymentMethodPolicy;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.LongHoldPolicy;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.tokens.Role;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Sets an order to be paid at pick-up or by transfer.
@Component
class ChooseMethodHandler {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;

    private final PaymentMethodPolicy paymentMethodPolicy;
    private final OrderLimitPolicy limits;
    private final LongHoldPolicy longHolds;
    private final PayerListener payers;

    ChooseMethodHandler(
            OrderRepository orders,
            OrderChangeService orderChanges,
            PaymentMethodPolicy paymentMethodPolicy,
            OrderLimitPolicy limits,
            LongHoldPolicy longHolds,
            PayerListener payers) {
        this.orders = orders;
        this.orderChanges = orderChanges;

        this.paymentMethodPolicy = paymentMethodPolicy;
        this.limits = limits;
        this.longHolds = longHolds;
        this.payers = payers;
    }

    Order handle(UUID id, Choice choice, Caller caller) {
        Predicate<Order> mayChoose = it -> isOwn(it, caller) || caller.has(Role.SUPPORT);
        orders.find(new OrderId(id))
                .filter(mayChoose.and(it -> it.offlinePayment() == null))
                .ifPresent(it -> longHolds.requireConfirmedAddress(it, caller));
        var order =
                orderChanges
                        .change(new OrderId(id), mayChoose, it -> apply(it, choice, caller))
                        .orElseThrow(() -> OrderProblem.notFound(id));
        if (isOwn(order, caller)) {
            payers.paying(order, caller.mailboxHash());
        }
        return order;
    }

    private Order apply(LockedOrder locked, Choice choice, Caller caller) {
        var order = locked.order();
        if (isOwn(order, caller)) {
            paymentMethodPolicy.require(choice.method(), order, caller.groups());
            limits.checkOfflinePayment(order)
                    .ifPresent(rejection -> {
                        throw OrderProblem.of(rejection);
                    });
        } else {
            paymentMethodPolicy.requireForStaff(choice.method(), order);
        }
        locked.offlinePayment()
                .choose(choice)
                .ifPresent(rejection -> {
                    throw OrderProblem.of(rejection);
                });
        return order;
    }

    private static boolean isOwn(Order order, Caller caller) {
        return order.customerId().equals(caller.id());
    }
}
