package com.winemall.simulation;

import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.simulation.SimulatedProvider.Card;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs code that waits for the provider, in simulated time and without threads. A call that has no
/// response yet aborts the code; when the response arrives, the code is run again and gets the
/// recorded results of all earlier calls.
final class BlockingCalls implements PaymentProvider {

    private static final Duration SLOW = Duration.ofSeconds(3);

    private final SimulatedProvider provider;
    private final Consumer<BlockingCalls> code;
    private final List<Object> results = new ArrayList<>();
    private int next;

    private BlockingCalls(SimulatedProvider provider, Consumer<BlockingCalls> code) {
        this.provider = provider;
        this.code = code;
    }

    /// @param code the code to run. It reads the clock and tables through [#once], and has side
    ///   effects only after its last call
    static void run(SimulatedProvider provider, Consumer<BlockingCalls> code) {
        new BlockingCalls(provider, code).resume();
    }

    private void resume() {
        next = 0;
        try {
            code.accept(this);
        } catch (Waiting _) {
            // The response resumes it.
        }
    }

    @SuppressWarnings("unchecked")
    <T> T once(Supplier<T> read) {
        if (next == results.size()) {
            results.add(read.get());
        }
        return (T) results.get(next++);
    }

    private <T> T call(Class<T> type, Duration delay, Supplier<Object> request) {
        if (next == results.size()) {
            provider.request(
                    delay,
                    request,
                    response -> {
                        results.add(response);
                        resume();
                    });
            throw new Waiting();
        }
        var response = results.get(next++);
        // Only an authorisation distinguishes "not done" from "unknown".
        return type.cast(
                type.isInstance(response)
                        ? response
                        : new Unknown(((NotProcessed) response).reason()));
    }

    @Override
    public Authorization authorize(Charge charge, PaymentToken token) {
        var card = Card.valueOf(token.value());
        return call(
                Authorization.class,
                card == Card.SLOW ? SLOW : Duration.ZERO,
                () -> provider.authorize(charge, card));
    }

    @Override
    public Capture capture(Charge charge) {
        return call(Capture.class, Duration.ZERO, () -> provider.capture(charge));
    }

    @Override
    public VoidResponse voidAuthorization(Charge charge) {
        return call(VoidResponse.class, Duration.ZERO, () -> provider.release(charge));
    }

    @Override
    public RefundResponse refund(Charge charge, RefundRequest request) {
        return call(RefundResponse.class, Duration.ZERO, () -> provider.refund(charge, request));
    }

    @Override
    public IntentLookup find(Charge charge) {
        return call(IntentLookup.class, Duration.ZERO, () -> provider.find(charge));
    }

    @Override
    public BeginResponse begin(Charge charge, URI returnTo) {
        throw new Violation("no step begins a payment session");
    }

    @Override
    public LedgerPage ledger(Instant from, Instant until, String cursor) {
        throw new Violation("no step reads the ledger");
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        throw new Violation("no step reads a webhook");
    }

    private static final class Waiting extends RuntimeException {

        private static final long serialVersionUID = 1;

        private Waiting() {
            super(null, null, false, false);
        }
    }
}
