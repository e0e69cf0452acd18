package com.winemall.local.faults;

import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.OrderRequest;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.components.Settings;
import com.winemall.local.country.Country;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Kills the payment provider until an order's deadline has passed, while its customer keeps trying
/// to pay.
final class ProviderOutage {

    private static final String PROVIDER = "payments";
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(2);
    private static final Duration PAST_DEADLINE = Duration.ofSeconds(5);

    /// The customer's access token must outlast the outage.
    private static final Duration LENGTH_MAX = Duration.ofMinutes(10);

    private final MallClient mall;
    private final AdminTokenCache admin;
    private final FaultInjector faults;
    private final Settings settings;
    private final Clock clock;
    private volatile @Nullable Progress progress;

    ProviderOutage(
            MallClient mall,
            AdminTokenCache admin,
            FaultInjector faults,
            Settings settings,
            Clock clock) {
        this.mall = mall;
        this.admin = admin;
        this.faults = faults;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns null before the first outage.
    @Nullable Progress progress() {
        return progress;
    }

    /// Orders a last bottle and begins the outage, unless one is running.
    synchronized Progress start() {
        var running = progress;
        if (running != null && !running.ended()) {
            return running;
        }
        var token =
                new CustomerFactory(settings.ports(), admin.get())
                        .create(1)
                        .getFirst()
                        .accessToken();
        var request =
                OrderRequest.of(new OfferClient(mall, admin.get()).wine("Last Bottle", 1), 1)
                        .toSampleAddress(new Country(settings.country()), 0);
        var order =
                mall.post("/api/orders", token, request, Map.of("Prefer", "wait=30"))
                        .expect(202)
                        .body();
        if (!order.hasNonNull("paymentDueAt")) {
            throw new IllegalStateException("The order is " + order.get("status").asString());
        }
        var deadline = Instant.parse(order.get("paymentDueAt").asString());
        var first = new Progress(deadline, deadline, 0, "NOTPAYED", null);
        progress = first;
        faults.inject(Fault.KILL, PROVIDER);
        Thread.startVirtualThread(
                () -> keepPaying("/api/orders/" + order.get("id").asString(), token, first));
        return first;
    }

    private void keepPaying(String order, String token, Progress first) {
        var endsAt =
                Collections.min(
                        List.of(
                                first.firstDeadline().plus(PAST_DEADLINE),
                                clock.instant().plus(LENGTH_MAX)));
        var latest = first;
        while (!latest.ended()) {
            if (clock.instant().isAfter(endsAt)) {
                faults.inject(Fault.START, PROVIDER);
            }
            latest = attempt(order, token, latest);
            progress = latest;
            LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
        }
    }

    private Progress attempt(String path, String token, Progress before) {
        try {
            boolean isRefused = mall.pay(path, token, "tok_ok").status() >= 500;
            var order = mall.get(path, token).expect(200).body();
            return new Progress(
                    before.firstDeadline(),
                    Instant.parse(order.path("paymentDueAt").asString("" + before.deadline())),
                    before.refusals() + (isRefused ? 1 : 0),
                    order.get("status").asString(),
                    isRefused ? null : clock.instant());
        } catch (UnexpectedResponseException | UncheckedIOException _) {
            // Another fault has taken the shop down, too. The customer tries again.
            return before;
        }
    }

    /// @param deadline the order's present deadline
    /// @param refusals how many attempts to pay have failed
    /// @param status the order's status
    /// @param answeredAt when an attempt got a final response
    record Progress(
            Instant firstDeadline,
            Instant deadline,
            int refusals,
            String status,
            @Nullable Instant answeredAt) {

        boolean ended() {
            return answeredAt != null;
        }
    }
}
