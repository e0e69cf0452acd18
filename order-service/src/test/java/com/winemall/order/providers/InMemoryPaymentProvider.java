package com.winemall.order.providers;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.test.TestClock;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A payment provider in memory, with one intent for each order and one response for each key. The
/// token determines the response, as in the simulator. Can be switched off.
public final class InMemoryPaymentProvider implements PaymentProvider {

    public static final PaymentMode WON = new PaymentMode("KRW", false);

    private static final String REFERENCE = "pay_1";
    private static final int PAGE = 100;

    private final Map<OrderId, Books> intents = new HashMap<>();
    private final Map<OrderId, Instant> changes = new HashMap<>();
    private final Map<String, Authorization> authorizations = new HashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final Map<OrderId, Map<String, RefundResponse>> refunds = new HashMap<>();
    private final Map<String, Long> refundAmounts = new HashMap<>();
    private final Map<OrderId, RefundResponse> refundResponses = new HashMap<>();
    private final Map<OrderId, List<Dispute>> disputes = new HashMap<>();
    private final Map<OrderId, PaymentMode> modes = new HashMap<>();
    private final Map<OrderId, String> cards = new HashMap<>();
    private @Nullable String reference;
    private int ledgerRequests;

    public volatile boolean isLedgerDown;
    private boolean down;
    private boolean isSetUp = true;
    private boolean chargesAtOnce;

    /// The provider's state of one order.
    public record Books(
            IntentStatus status, int attempt, long authorized, long captured, long returned) {

        static final Books EMPTY = new Books(IntentStatus.NONE, 0, 0, 0, 0);

        Books with(IntentStatus now, long capturedNow, long returnedNow) {
            return new Books(now, attempt, authorized, capturedNow, returnedNow);
        }
    }

    public synchronized void down(boolean isDown) {
        down = isDown;
    }

    public synchronized void setUp(boolean isSetUp) {
        this.isSetUp = isSetUp;
    }

    @Override
    public synchronized boolean isConfigured() {
        return isSetUp;
    }

    /// From now on the money is taken when a payment is confirmed.
    public synchronized void chargesAtOnce(boolean does) {
        chargesAtOnce = does;
    }

    public synchronized Books booksOf(OrderId order) {
        return intents.getOrDefault(order, Books.EMPTY);
    }

    /// All calls for an order, in order.
    public synchronized List<String> callsAbout(OrderId order) {
        return calls.stream().filter(call -> call.startsWith(order.toString())).toList();
    }

    @Override
    public synchronized BeginResponse begin(Charge charge, URI returnTo) {
        return down
                ? new NotProcessed("down")
                : new PaymentPage(URI.create("https://pay.test/?back=" + returnTo), Map.of());
    }

    /// From now on the provider chooses this id for each payment.
    public synchronized void opensAs(String id) {
        reference = id;
    }

    @Override
    public synchronized OpenResponse open(Charge charge, PaymentToken token) {
        return new Opened(reference == null ? charge.reference() : reference);
    }

    @Override
    public synchronized Authorization authorize(Charge charge, PaymentToken token) {
        calls.add(charge.key("authorization"));
        if (down || token.value().equals("tok_unavailable")) {
            return new NotProcessed("unavailable");
        }
        if (token.value().equals("tok_rate_limited")) {
            return NotProcessed.RATE_LIMITED;
        }
        var before = authorizations.get(charge.key("authorization"));
        if (before != null) {
            return before;
        }
        var response = authorizeOnce(charge, token);
        authorizations.put(charge.key("authorization"), response);
        return token.value().equals("tok_lost_reply") ? new Unknown("the reply is lost") : response;
    }

    private Authorization authorizeOnce(Charge charge, PaymentToken token) {
        var books = booksOf(charge.orderId());
        return switch (books.status()) {
            case RETURNED, CAPTURED -> new Declined("closed");
            case AUTHORIZED -> new Authorized(REFERENCE);
            case NONE -> {
                if (token.value().equals("tok_declined")) {
                    put(charge.orderId(), new Books(IntentStatus.NONE, charge.attempt(), 0, 0, 0));
                    yield new Declined("CARD_DECLINED");
                }
                if (token.value().equals("tok_action")) {
                    yield new ActionRequired(URI.create("https://pay.test/3ds"));
                }
                yield taken(charge);
            }
        };
    }

    private Authorization taken(Charge charge) {
        long amount = charge.amount();
        put(
                charge.orderId(),
                chargesAtOnce
                        ? new Books(IntentStatus.CAPTURED, charge.attempt(), amount, amount, 0)
                        : new Books(IntentStatus.AUTHORIZED, charge.attempt(), amount, 0, 0));
        return chargesAtOnce ? new AutoCaptured(REFERENCE) : new Authorized(REFERENCE);
    }

    private void put(OrderId order, Books books) {
        intents.put(order, books);
        changes.put(order, TestClock.now());
    }

    @Override
    public synchronized Capture capture(Charge charge) {
        calls.add(charge.key("capture"));
        if (down) {
            return new Unknown("down");
        }
        var books = booksOf(charge.orderId());
        return switch (books.status()) {
            case CAPTURED -> new Captured();
            case NONE, RETURNED -> new CaptureRejected("nothing is set aside");
            case AUTHORIZED -> {
                put(
                        charge.orderId(),
                        books.with(IntentStatus.CAPTURED, books.captured() + charge.amount(), 0));
                yield new Captured();
            }
        };
    }

    @Override
    public synchronized VoidResponse voidAuthorization(Charge charge) {
        calls.add(charge.key("void"));
        if (down) {
            return new Unknown("down");
        }
        var books = booksOf(charge.orderId());
        return switch (books.status()) {
            case CAPTURED -> new AlreadyCaptured();
            case NONE, AUTHORIZED, RETURNED -> {
                put(charge.orderId(), books.with(IntentStatus.RETURNED, 0, books.authorized()));
                yield new Voided();
            }
        };
    }

    @Override
    public synchronized RefundResponse refund(Charge charge, RefundRequest request) {
        var order = charge.orderId();
        calls.add(charge.key("refund") + "/" + request.name());
        if (down) {
            return new Unknown("down");
        }
        var response = refundResponses.getOrDefault(order, new Refunded());
        if (response instanceof Refunded || response instanceof RefundPending) {
            refunds.computeIfAbsent(order, _ -> new HashMap<>()).put(request.name(), response);
            if (refundAmounts.putIfAbsent(order + request.name(), request.amount()) == null) {
                addReturned(order, request.amount());
            }
        }
        return response;
    }

    private void addReturned(OrderId order, long amount) {
        var books = booksOf(order);
        long returned = books.returned() + amount;
        put(
                order,
                books.with(
                        returned == books.captured()
                                ? IntentStatus.RETURNED
                                : IntentStatus.CAPTURED,
                        books.captured(),
                        returned));
    }

    /// Sets the response to further refunds of this order.
    public synchronized void respondToRefunds(OrderId order, RefundResponse response) {
        refundResponses.put(order, response);
    }

    /// The bank decides about the refunds that the provider has accepted.
    public synchronized void endRefunds(OrderId order, RefundResponse end) {
        refunds.get(order)
                .replaceAll((name, _) -> {
                    if (end instanceof RefundFailed) {
                        addReturned(order, -refundAmounts.get(order + name));
                    }
                    return end;
                });
    }

    public synchronized void dispute(OrderId order, Dispute dispute) {
        disputes.put(order, List.of(dispute));
        changes.put(order, TestClock.now());
    }

    public synchronized void paysWith(OrderId order, String card) {
        cards.put(order, card);
    }

    @Override
    public synchronized CardLookup cardOf(Charge charge) {
        return down ? new Unknown("down") : new CardFound(cards.get(charge.orderId()));
    }

    /// The shop has other keys now.
    public synchronized void remove(OrderId order) {
        intents.remove(order);
        changes.remove(order);
    }

    public synchronized void paysIn(OrderId order, PaymentMode mode) {
        modes.put(order, mode);
    }

    /// A confirmation that was given up takes the money after all.
    public synchronized void chargeLate(OrderId order, long amount) {
        put(order, new Books(IntentStatus.CAPTURED, 1, amount, amount, 0));
    }

    /// Moves the last change of a payment to this time in the ledger.
    public synchronized void changedAt(OrderId order, Instant at) {
        changes.put(order, at);
    }

    /// Staff refund a payment at the provider's own pages.
    public synchronized void refundByHand(OrderId order) {
        var books = booksOf(order);
        put(order, books.with(IntentStatus.RETURNED, books.captured(), books.captured()));
    }

    public synchronized int ledgerRequests() {
        return ledgerRequests;
    }

    @Override
    public synchronized LedgerPage ledger(Instant from, Instant until, @Nullable String cursor) {
        if (isLedgerDown) {
            throw new LedgerUnavailableException("down");
        }
        ledgerRequests++;
        var changed =
                changes.entrySet().stream()
                        .filter(it ->
                                !it.getValue().isBefore(from) && it.getValue().isBefore(until))
                        .map(Map.Entry::getKey)
                        .filter(order -> cursor == null || order.toString().compareTo(cursor) > 0)
                        .sorted(Comparator.comparing(OrderId::toString))
                        .toList();
        var page = changed.stream().limit(PAGE).map(this::entry).toList();
        return new LedgerPage(
                page,
                changed.stream()
                        .limit(PAGE)
                        .filter(disputes::containsKey)
                        .collect(Collectors.toSet()),
                changed.size() > PAGE ? page.getLast().orderId().toString() : null);
    }

    private LedgerEntry entry(OrderId order) {
        var books = booksOf(order);
        return new LedgerEntry(
                order,
                books.status(),
                books.authorized(),
                books.returned(),
                modes.getOrDefault(order, WON));
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        if (!"good".equals(headers.get("webhook-signature"))) {
            return new BadSignature();
        }
        var words = new String(body, StandardCharsets.UTF_8).split(" ", -1);
        if (words.length > 1 && words[1].equals("disputed")) {
            return new DisputeOpened(new OrderId(UUID.fromString(words[0])));
        }
        return new PaymentUpdated(
                new OrderId(UUID.fromString(words[0])),
                words.length == 1 ? null : new PaymentToken(words[1]));
    }

    @Override
    public synchronized IntentLookup find(Charge charge) {
        if (down) {
            return new Unknown("down");
        }
        var books = intents.get(charge.orderId());
        return books == null
                ? new IntentNotFound()
                : new Intent(
                        books.status(),
                        books.attempt(),
                        REFERENCE,
                        books.authorized(),
                        books.returned(),
                        modes.getOrDefault(charge.orderId(), WON),
                        Map.copyOf(refunds.getOrDefault(charge.orderId(), Map.of())),
                        disputes.getOrDefault(charge.orderId(), List.of()));
    }
}
