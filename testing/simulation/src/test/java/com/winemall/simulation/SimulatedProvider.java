package com.winemall.simulation;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorization;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Capture;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentLookup;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.VoidResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The payment provider, with one intent for each order. Requests and responses may be lost or
/// late, and it may be slow or down. It replays its response to the same key; a refund with another
/// name moves the money again.
final class SimulatedProvider {

    static final PaymentMode WON = new PaymentMode("KRW", false);

    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);
    private static final Unknown TIMEOUT = new Unknown("timeout");
    private static final NotProcessed UNAVAILABLE = new NotProcessed("unavailable");

    private final Network network;
    private final boolean chargesAtOnce;
    private final Consumer<OrderId> beforeCapture;
    private final Map<OrderId, Account> accounts = new HashMap<>();
    private final Map<String, Authorization> authorizations = new HashMap<>();
    private final Map<String, RefundResponse> rejections = new HashMap<>();
    private Instant dies = Instant.MAX;
    private Instant isBack = Instant.MAX;
    private boolean silent;

    /// @param chargesAtOnce whether an authorisation takes the money
    /// @param beforeCapture a hook that checks whether the capture is allowed
    SimulatedProvider(Network network, boolean chargesAtOnce, Consumer<OrderId> beforeCapture) {
        this.network = network;
        this.chargesAtOnce = chargesAtOnce;
        this.beforeCapture = beforeCapture;
    }

    void isDown(Instant from, Duration length) {
        dies = from;
        isBack = from.plus(length);
    }

    /// Requests time out instead of being refused.
    void isSilent(Instant from, Duration length) {
        isDown(from, length);
        silent = true;
    }

    /// The caller gets one response: that of the request, [NotProcessed] or [Unknown].
    ///
    /// @param delay the provider's added latency
    void request(Duration delay, Supplier<Object> request, Consumer<Object> callback) {
        if (network.happens(8)) {
            network.after(network.some(20), () -> callback.accept(UNAVAILABLE));
            return;
        }
        var isOver = new AtomicBoolean();
        Consumer<Object> first =
                response -> {
                    if (!isOver.getAndSet(true)) {
                        callback.accept(response);
                    }
                };
        network.after(TIME_LIMIT, () -> first.accept(TIMEOUT));
        if (network.happens(6)) {
            network.log("LOST on its way to the provider");
            return;
        }
        var latency =
                network.happens(12)
                        ? network.some(90_000)
                        : network.some(network.injectsFaults() ? 300 : 30);
        network.after(
                latency.plus(delay),
                () -> {
                    var response = serve(request);
                    network.log("provider responds", response);
                    if (!network.happens(8)) {
                        network.after(network.some(30), () -> first.accept(response));
                    }
                });
    }

    private Object serve(Supplier<Object> request) {
        if (!network.now().isBefore(dies) && network.now().isBefore(isBack)) {
            return silent ? TIMEOUT : UNAVAILABLE;
        }
        // Failed without an effect, but the caller cannot know.
        return network.happens(4) ? TIMEOUT : request.get();
    }

    Authorization authorize(Charge charge, Card card) {
        if (card == Card.UNAVAILABLE) {
            return UNAVAILABLE;
        }
        if (card == Card.CHALLENGE) {
            return new ActionRequired(URI.create("/3ds"));
        }
        var known = accounts.get(charge.orderId());
        if (known != null && known.isProcessing) {
            return Unknown.PROCESSING;
        }
        if (card == Card.RETURN && find(charge) instanceof Intent intent) {
            return intent.authorizationFor(charge, WON).orElse(new Declined("not approved"));
        }
        var key = charge.key("authorization");
        boolean isLost = card == Card.LOST_REPLY && !authorizations.containsKey(key);
        var response = authorizations.computeIfAbsent(key, _ -> authorizeOnce(charge, card));
        return isLost ? TIMEOUT : response;
    }

    private Authorization authorizeOnce(Charge charge, Card card) {
        var account = accountOf(charge.orderId());
        account.attempt = charge.attempt();
        if (account.money == IntentStatus.AUTHORIZED) {
            return new Authorized(null);
        }
        if (account.money != IntentStatus.NONE || card == Card.DECLINED) {
            return new Declined("declined");
        }
        if (chargesAtOnce) {
            account.capture(charge.amount());
            return new AutoCaptured(null);
        }
        account.money = IntentStatus.AUTHORIZED;
        account.amount = charge.amount();
        if (network.happens(4)) {
            // The issuer drops the authorisation.
            network.after(
                    network.some(20_000),
                    () -> {
                        if (account.money == IntentStatus.AUTHORIZED) {
                            account.release();
                            account.wasDropped = true;
                        }
                    });
        }
        return new Authorized(null);
    }

    /// May take less than was authorised: the order was reduced after an attempt that we gave up.
    Capture capture(Charge charge) {
        var account = accountOf(charge.orderId());
        if (account.money == IntentStatus.AUTHORIZED) {
            beforeCapture.accept(charge.orderId());
            account.capture(charge.amount());
        }
        return account.captured > 0 ? new Captured() : new CaptureRejected("nothing is authorised");
    }

    VoidResponse release(Charge charge) {
        var account = accountOf(charge.orderId());
        if (account.isProcessing) {
            return Unknown.PROCESSING;
        }
        if (account.captured > 0) {
            return new AlreadyCaptured();
        }
        account.release();
        return new Voided();
    }

    RefundResponse refund(Charge charge, RefundRequest request) {
        var account = accountOf(charge.orderId());
        var name = request.name();
        var before = account.refunds.getOrDefault(name, rejections.get(charge.key(name)));
        if (before != null) {
            return before;
        }
        if (account.refunded + request.amount() > account.captured) {
            throw new Violation("order " + charge.orderId() + " is refunded more than it has paid");
        }
        if (rejections.isEmpty() && network.happens(10)) {
            return rejections.computeIfAbsent(
                    charge.key(name), _ -> new RefundRejected("balance too low"));
        }
        account.refunded += request.amount();
        account.money =
                account.refunded == account.captured
                        ? IntentStatus.RETURNED
                        : IntentStatus.CAPTURED;
        account.refunds.put(name, network.happens(20) ? new RefundPending() : new Refunded());
        network.after(network.some(30_000), () -> account.refunds.put(name, new Refunded()));
        return account.refunds.get(name);
    }

    IntentLookup find(Charge charge) {
        var it = accounts.get(charge.orderId());
        if (it != null && it.isProcessing) {
            return Unknown.PROCESSING;
        }
        return it == null
                ? new IntentNotFound()
                : new Intent(
                        it.money,
                        it.attempt,
                        null,
                        it.amount,
                        it.refunded,
                        WON,
                        Map.copyOf(it.refunds),
                        it.dispute == null ? List.of() : List.of(it.dispute));
    }

    /// The provider's window takes money without waiting for our confirmation.
    ///
    /// @return false if this provider has no such window, or the order was charged before
    boolean chargeUnasked(OrderId order, long amount) {
        if (!chargesAtOnce || accountOf(order).captured > 0) {
            return false;
        }
        accountOf(order).capture(amount);
        return true;
    }

    /// Returns true for a provider like PortOne, and false for one like Stripe.
    boolean hasWindow() {
        return chargesAtOnce;
    }

    /// The customer completes 3-D Secure or the payment window. No webhook follows.
    void approve(OrderId order, long amount) {
        var account = accountOf(order);
        if (!chargeUnasked(order, amount) && account.money == IntentStatus.NONE) {
            account.money = IntentStatus.AUTHORIZED;
            account.amount = amount;
        }
    }

    /// The customer approves an immediate method such as iDEAL. While the bank is processing it,
    /// the intent can be neither paid nor cancelled. No webhook follows.
    ///
    /// @return false if this provider has no such methods, or the intent is not open
    boolean approveImmediate(OrderId order, long amount) {
        var account = accountOf(order);
        if (chargesAtOnce || account.money != IntentStatus.NONE) {
            return false;
        }
        account.isProcessing = true;
        network.after(
                network.some(120_000),
                () -> {
                    account.isProcessing = false;
                    account.capture(amount);
                });
        return true;
    }

    /// Returns whether a payment's error says that the provider could not be reached.
    static boolean isOutage(String error) {
        return TIMEOUT.reason().equals(error) || UNAVAILABLE.reason().equals(error);
    }

    /// Returns whether the card's issuer has dropped the order's authorisation.
    boolean hasDropped(OrderId order) {
        return accountOf(order).wasDropped;
    }

    Account accountOf(OrderId order) {
        return accounts.computeIfAbsent(order, _ -> new Account());
    }

    /// What a card makes the provider do.
    enum Card {
        OK,
        DECLINED,
        SLOW,
        UNAVAILABLE,
        LOST_REPLY,
        /// Sends the customer to 3-D Secure.
        CHALLENGE,
        /// The token with which a customer returns from the provider.
        RETURN
    }

    /// The money of one order, in won.
    static final class Account {

        IntentStatus money = IntentStatus.NONE;
        long captured;
        long refunded;
        boolean wasVoided;

        /// Null unless the customer has disputed the payment.
        Dispute dispute;

        private final Map<String, RefundResponse> refunds = new HashMap<>();
        private long amount;
        private int attempt;
        private boolean isProcessing;
        private boolean wasDropped;

        private void capture(long taken) {
            money = IntentStatus.CAPTURED;
            amount = taken;
            captured += taken;
        }

        private void release() {
            wasVoided |= money == IntentStatus.AUTHORIZED;
            money = IntentStatus.RETURNED;
        }

        @Override
        public String toString() {
            return money + ", captured " + captured + ", refunded " + refunded;
        }
    }
}
