package com.winemall.gateway.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/// A bulkhead with per-client limits for a finite resource, such as queue slots or bytes of memory.
/// Amounts are in the resource's own unit. `docs/reference/limits.md` lists all quotas.
///
/// Each IP address has a share of the total, and each caller has a smaller one, because
/// carrier-grade NAT puts many people behind one address. A caller is one user, or all anonymous
/// visitors at one address.
///
/// Thread-safe. It fails fast instead of waiting for capacity.
public final class Quota {

    private final long total;
    private final long perAddress;
    private final long perCaller;
    private final Map<String, Long> byAddress = new HashMap<>();
    private final Map<String, Long> byCaller = new HashMap<>();
    private final Counter shareRejections;
    private final Counter totalRejections;
    private final AtomicLong used = new AtomicLong();

    Quota(String name, long total, long perAddress, long perCaller, MeterRegistry meters) {
        this.total = total;
        this.perAddress = perAddress;
        this.perCaller = perCaller;
        this.shareRejections = rejections(name, "share", meters);
        this.totalRejections = rejections(name, "total", meters);
        Gauge.builder("winemall.quota.used", used, it -> (double) it.get() / total)
                .description("Quota utilisation, from 0 to 1")
                .tag("quota", name)
                .register(meters);
    }

    private static Counter rejections(String name, String limit, MeterRegistry meters) {
        return Counter.builder("winemall.quota.rejected")
                .description("Requests that were rejected because a quota was exhausted")
                .tags("quota", name, "limit", limit)
                .register(meters);
    }

    /// Acquires an amount until the lease is closed.
    ///
    /// @throws QuotaExceededException if it would exceed the total, per-address or per-caller limit
    public Lease take(Client client, long amount) {
        var address = client.network();
        var caller = Objects.requireNonNullElse(client.customer(), address);
        reserve(address, caller, amount);
        var isOpen = new AtomicBoolean(true);
        return () -> {
            if (isOpen.getAndSet(false)) {
                add(address, caller, -amount);
            }
        };
    }

    /// Takes one unit, or returns null if none is left for this client.
    public @Nullable Lease tryTake(Client client) {
        try {
            return take(client, 1);
        } catch (QuotaExceededException _) {
            return null;
        }
    }

    /// Holds one unit until the work ends or is cancelled. If none is left, the work is not started
    /// and the result fails with [QuotaExceededException].
    public <T> Mono<T> during(Client client, Supplier<Mono<T>> work) {
        return Mono.using(() -> take(client, 1), _ -> work.get(), Lease::close);
    }

    /// Acquires one unit for the client in the Reactor context. Background work has no client and
    /// is exempt.
    ///
    /// @throws QuotaExceededException if no unit is left for that client
    public Lease takeIn(ContextView context) {
        return context.hasKey(Client.class) ? take(context.get(Client.class), 1) : () -> {};
    }

    /// Returns the total amount currently leased.
    public long used() {
        return used.get();
    }

    private synchronized void reserve(String address, String caller, long amount) {
        if (used.get() + amount > total) {
            totalRejections.increment();
            throw new QuotaExceededException(false);
        }
        if (byAddress.getOrDefault(address, 0L) + amount > perAddress
                || byCaller.getOrDefault(caller, 0L) + amount > perCaller) {
            shareRejections.increment();
            throw new QuotaExceededException(true);
        }
        add(address, caller, amount);
    }

    private synchronized void add(String address, String caller, long amount) {
        used.addAndGet(amount);
        add(byAddress, address, amount);
        add(byCaller, caller, amount);
    }

    private static void add(Map<String, Long> held, String holder, long amount) {
        if (held.merge(holder, amount, Long::sum) == 0) {
            held.remove(holder);
        }
    }

    /// An acquired amount of a quota.
    public interface Lease {

        /// Releases the amount. Idempotent.
        void close();
    }
}
