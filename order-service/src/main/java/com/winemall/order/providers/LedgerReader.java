package com.winemall.order.providers;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerPage;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a period of the provider's ledger in slices, which bound how many payments are compared at
/// once. A period that fits on one page takes one request, because Stripe limits the reads of an
/// account with few payments. A fuller period is halved.
record LedgerReader(PaymentProvider provider) {

    /// A period of this length is one slice, however many pages it has.
    static final Duration SHORT_PERIOD = Duration.ofMinutes(10);

    /// The provider records a change at a slightly different time than this service.
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /// Picks the later of two entries of one payment. Money only moves from reserved to taken to
    /// returned, so the later entry is the one that is further along.
    private static final BinaryOperator<LedgerEntry> LATER =
            BinaryOperator.maxBy(
                    Comparator.comparing(LedgerEntry::status)
                            .thenComparingLong(LedgerEntry::refunded));

    record Slice(
            Instant from,
            Instant until,
            Map<OrderId, LedgerEntry> entries,
            Set<OrderId> disputed) {}

    /// @throws LedgerUnavailableException if the provider does not respond
    void forEachSlice(Instant from, Instant until, Consumer<Slice> action) {
        var first = page(from, until, null);
        var length = Duration.between(from, until);
        if (first.next() == null || length.compareTo(SHORT_PERIOD) <= 0) {
            action.accept(slice(from, until, first));
        } else {
            var middle = from.plusSeconds(length.toSeconds() / 2);
            forEachSlice(from, middle, action);
            forEachSlice(middle, until, action);
        }
    }

    private Slice slice(Instant from, Instant until, LedgerPage first) {
        Map<OrderId, LedgerEntry> entries = new HashMap<>();
        Set<OrderId> disputed = new HashSet<>();
        for (var page = first; ; page = page(from, until, page.next())) {
            page.entries().forEach(entry -> entries.merge(entry.orderId(), entry, LATER));
            disputed.addAll(page.disputed());
            if (page.next() == null) {
                return new Slice(from, until, entries, disputed);
            }
        }
    }

    private LedgerPage page(Instant from, Instant until, @Nullable String cursor) {
        return provider.ledger(from.minus(MARGIN), until.plus(MARGIN), cursor);
    }
}
