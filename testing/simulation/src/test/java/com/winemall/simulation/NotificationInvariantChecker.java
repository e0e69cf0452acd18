package com.winemall.simulation;

import static com.winemall.simulation.MerchantInvariantChecker.require;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.order.SimulatedEmails;
import com.winemall.notification.webhook.SimulatedWebhooks;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.web.OrderView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/// What customers know from their emails, and an integration from its webhooks, has to agree with
/// the orders. The real rules of notification-service make both.
final class NotificationInvariantChecker {

    private static final String REQUESTED =
            "The last request to pay that a customer was sent has the amount that is owed.";
    private static final String REPORTED =
            "Every change that an integration can see in an order has its webhook.";

    private final SimulatedShop shop;
    private final Map<OrderId, Request> requests = new HashMap<>();

    // An email or a webhook that is known is not sent again.
    private final Set<String> emails = new HashSet<>();
    private final Set<UUID> webhooks = new HashSet<>();

    /// The integration reads an order whenever it gets a webhook about it.
    private final Map<OrderId, List<?>> copies = new HashMap<>();

    NotificationInvariantChecker(SimulatedShop shop) {
        this.shop = shop;
        shop.orders.notifies(this::receive);
    }

    private void receive(OrderId id, Message message) {
        SimulatedEmails.of(message)
                .filter(email -> emails.add(email.kind() + " " + SimulatedEmails.causeOf(message)))
                .ifPresent(email -> read(id, email));
        if (SimulatedWebhooks.idOf(message).filter(webhooks::add).isPresent()) {
            copies.put(id, seenByIntegration(id));
        }
    }

    private void read(OrderId id, EmailContent email) {
        switch (email) {
            case OrderEmail.PaymentRequest it ->
                    requests.putIfAbsent(
                            id, new Request(it.total().units(), it.paymentDueAt(), null));
            case OrderEmail.PaymentInstructions it ->
                    requests.put(
                            id,
                            new Request(it.amount().units(), it.paymentDueAt(), shop.bankAccount));
            case OrderEmail.PaymentRequestRevised it ->
                    requests.put(
                            id,
                            new Request(
                                    it.amount() == null ? 0 : it.amount().units(),
                                    it.paymentDueAt(),
                                    Objects.requireNonNullElse(it.newAccount(), shop.bankAccount)));
            case OrderEmail.OrderPaid _ -> requests.put(id, Request.NONE);
            default -> {}
        }
    }

    void check() {
        for (var notes : shop.notes()) {
            var order = shop.orders.get(notes.id);
            theRequestIsTrue(notes, order);
            // An integration is notified of a new order when the saga has decided about it.
            if (!order.status().awaitsSagaOutcome()) {
                var copy = copies.get(notes.id);
                var present = seenByIntegration(notes.id);
                require(
                        present.equals(copy),
                        REPORTED,
                        "An integration has read %s as%n%s, and it is%n%s.",
                        notes,
                        copy,
                        present);
            }
        }
    }

    private void theRequestIsTrue(OrderNotes notes, Order order) {
        var request = requests.getOrDefault(notes.id, Request.NONE);
        var offline = order.offlinePayment();
        long owed;
        if (order.status().isPaid()) {
            owed = order.offline().moneyMissing();
        } else if (order.status().awaitsPayment()) {
            owed = order.total() - notes.cash();
            if (owed <= 0) {
                // Its payment only waits for that of another order in its box.
                return;
            }
            var unknown = Duration.between(request.deadline, order.deadline().paymentDueAt());
            require(
                    offline == null ? !QuietHours.isLong(unknown) : unknown.isZero(),
                    REQUESTED,
                    "%s was asked to pay %s by %s, and the deadline is %s.",
                    notes.customer,
                    notes,
                    request.deadline,
                    order.deadline().paymentDueAt());
        } else {
            return;
        }
        require(
                request.amount == owed,
                REQUESTED,
                "%s was asked to pay %,d for %s, and owes %,d.",
                notes.customer,
                request.amount,
                notes,
                owed);
        require(
                owed == 0
                        || offline == null
                        || offline.method() != PaymentMethod.TRANSFER
                        || shop.bankAccount.equals(request.account),
                REQUESTED,
                "%s was asked to pay %s into an account that the shop has given up.",
                notes.customer,
                notes);
    }

    /// Returns what `GET /api/orders/changes` shows of an order.
    private List<?> seenByIntegration(OrderId id) {
        var payment = shop.orders.paymentOf(id);
        return List.of(
                OrderView.forStaff(shop.orders.get(id)),
                payment == null ? List.of() : List.of(payment.status(), payment.amount()),
                shop.orders.refundsOf(id).stream()
                        .map(it -> List.of(it.amount(), it.state()))
                        .toList());
    }

    private record Request(long amount, Instant deadline, TransferAccount account) {
        static final Request NONE = new Request(0, Instant.EPOCH, null);
    }
}
