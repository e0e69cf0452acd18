package com.winemall.order.providers;

import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeOpened;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.disputes.DisputeHandler;
import com.winemall.order.orders.payments.PayOrderHandler;
import com.winemall.order.orders.payments.PaymentRepository;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.order.orders.storage.OrderRepository;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Handles a webhook about a payment. The webhook only prompts this service to query the provider,
/// so a forged or duplicate one changes nothing.
@Component
class PaymentWebhookHandler {

    private static final Logger log = LoggerFactory.getLogger(PaymentWebhookHandler.class);

    private final PaymentProvider provider;
    private final PayOrderHandler payHandler;
    private final PaymentRepository payments;
    private final RefundRepository refunds;
    private final DisputeHandler disputes;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;

    PaymentWebhookHandler(
            PaymentProvider provider,
            PayOrderHandler payHandler,
            PaymentRepository payments,
            RefundRepository refunds,
            DisputeHandler disputes,
            OrderRepository orders,
            OrderChangeService orderChanges) {
        this.provider = provider;
        this.payHandler = payHandler;
        this.payments = payments;
        this.refunds = refunds;
        this.disputes = disputes;
        this.orders = orders;
        this.orderChanges = orderChanges;
    }

    /// @return whether the webhook was handled completely; if not, the provider should send it
    ///   again
    boolean handle(PaymentUpdated webhook) {
        var order = orders.find(webhook.orderId()).orElse(null);
        if (order == null) {
            return true;
        }
        var approved = webhook.approved();
        boolean mayBePaidOffline =
                order.offlinePayment() != null && order.status() != OrderStatus.NOTPAYED;
        // An approval adds nothing if the customer's browser has come back and paid first.
        if (approved != null && order.status() == OrderStatus.PREPARING && !mayBePaidOffline) {
            return true;
        }
        payments.retryNow(order.id());
        if (!order.status().awaitsPayment() || mayBePaidOffline) {
            refunds.pollNow(order.id());
            return checkAtProvider(order);
        }
        return approved == null || order.status() == OrderStatus.PAYING || pay(order, approved);
    }

    /// @return whether the webhook was handled completely
    boolean handle(DisputeOpened webhook) {
        if (!handle(new PaymentUpdated(webhook.orderId(), null))) {
            return false;
        }
        orderChanges.changeAll(
                Set.of(webhook.orderId()),
                batch -> batch.all().forEach(it -> it.disputes().opened()));
        return true;
    }

    /// Pays the order as if the customer's browser had come back with the token. It does not wait
    /// for the capture, because a provider resends a webhook that gets no response within seconds.
    private boolean pay(Order order, PaymentToken approved) {
        var outcome =
                payHandler.handle(
                        new PayOrder(order.id(), order.customerId(), approved, null),
                        Duration.ZERO);
        log.atInfo()
                .addKeyValue("orderId", order.id())
                .addKeyValue("outcome", outcome.getClass().getSimpleName())
                .log("approved payment confirmed after the provider's webhook");
        return switch (outcome) {
            case PayOrder.Outcome.Busy _ -> false;
            // The provider's pop-up may have charged the customer anyway. Unless an online payment
            // is in progress, the provider has to resend the webhook, which then finds the order
            // paid or ended.
            case PayOrder.Outcome.Rejection rejection ->
                    rejection.order().status() == OrderStatus.PAYING
                            && rejection.order().offlinePayment() == null;
            default -> true;
        };
    }

    /// Checks for disputes, and for money that arrived after the order had ended or was paid at
    /// pick-up or by transfer.
    private boolean checkAtProvider(Order order) {
        var payment = payments.find(order.id()).orElse(null);
        var charge =
                payment == null ? new Charge(order.id(), order.total(), 1, null) : payment.charge();
        var found = provider.find(charge);
        if (found instanceof Intent intent) {
            disputes.update(order.id(), intent.disputes());
            if ((payment != null && payment.isOffline())
                    || (order.status().isEnded() && intent.status() == IntentStatus.CAPTURED)) {
                return orderChanges
                        .change(order.id(), it -> reverseLatePayment(it, intent))
                        .orElseThrow();
            }
        }
        return !(found instanceof Unknown);
    }

    private static boolean reverseLatePayment(LockedOrder locked, Intent intent) {
        boolean isApplied = locked.payment().applyProviderRecord(intent);
        if (!locked.batch().requestedPaymentSteps().isEmpty()) {
            log.atWarn()
                    .addKeyValue("orderId", locked.order().id())
                    .log("late charge will be refunded");
        }
        return isApplied;
    }
}
