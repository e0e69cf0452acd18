package com.winemall.order.payments.reconciliation;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.Payments;
import com.winemall.order.orders.Refunds;
import com.winemall.order.orders.core.Charge;
import com.winemall.order.orders.core.PaymentMode;
import com.winemall.order.orders.core.PaymentProvider;
import com.winemall.order.orders.core.PaymentProvider.Intent;
import com.winemall.order.orders.core.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.PaymentProvider.LedgerUnavailable;
import com.winemall.order.orders.core.PaymentProvider.Money;
import com.winemall.order.orders.core.PaymentProvider.NotKnown;
import com.winemall.order.orders.core.PaymentProvider.Unknown;
import com.winemall.order.orders.core.PaymentStatus;
import com.winemall.order.orders.core.Refund;
import com.winemall.order.orders.core.RefundState;
import com.winemall.order.payments.dispute.DisputeHandler;
import com.winemall.starter.audit.Check;
import com.winemall.starter.audit.Comparison;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Compares our payments with the provider's own records, in both directions. The audit does so for
/// recent payments, [Reconciliation] each night for those of the last days.
@Component
class ProviderLedger implements Comparison {

    /// Bounds how many payments are compared at once.
    private static final Duration SLICE = Duration.ofMinutes(10);

    /// The provider's ledger is read with this margin, because the provider records a change at a
    /// slightly different time than this service.
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /// More recent changes may be visible on one side only.
    private static final Duration GRACE = Duration.ofSeconds(10);

    /// Picks the later of two entries of one payment. Money only moves from reserved to taken to
    /// returned, so the later entry is the one that is further along.
    private static final BinaryOperator<LedgerEntry> LATER =
            BinaryOperator.maxBy(
                    Comparator.comparing(LedgerEntry::money)
                            .thenComparingLong(LedgerEntry::refunded));

    private static final String SENTENCE =
            "payments match the payment provider's ledger (grace " + GRACE.toSeconds() + " s)";

    private final PaymentProvider provider;
    private final Payments payments;
    private final Refunds refunds;
    private final DisputeHandler disputes;
    private final PaymentMode mode;
    private final ReconciliationSettings settings;
    private final Clock clock;

    ProviderLedger(
            PaymentProvider provider,
            Payments payments,
            Refunds refunds,
            DisputeHandler disputes,
            PaymentMode mode,
            ReconciliationSettings settings,
            Clock clock) {
        this.provider = provider;
        this.payments = payments;
        this.refunds = refunds;
        this.disputes = disputes;
        this.mode = mode;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public Check compare() {
        var now = clock.instant();
        try {
            var found = differences(now.minus(settings.auditWindow()), now);
            return Check.of(
                    SENTENCE,
                    found.stream().map(PaymentDifference::toString).toList(),
                    found.size());
        } catch (LedgerUnavailable e) {
            return new Check(SENTENCE, false, "could not be asked: " + e.getMessage());
        }
    }

    /// Returns the differences among the payments that changed in this period, in this service or
    /// at the provider.
    ///
    /// @throws LedgerUnavailable if the provider does not answer
    List<PaymentDifference> differences(Instant from, Instant until) {
        Map<OrderId, PaymentDifference> found = new LinkedHashMap<>();
        for (var start = from; start.isBefore(until); start = start.plus(SLICE)) {
            var end = start.plus(SLICE);
            var theirs = entries(start.minus(MARGIN), end.plus(MARGIN));
            var ours = new HashMap<>(payments.changed(start, end));
            ours.putAll(payments.of(theirs.keySet()));
            theirs.forEach((order, entry) -> {
                if (PaymentDifference.between(order, ours.remove(order), entry, mode).isPresent()) {
                    confirm(order, entry).ifPresent(it -> found.put(order, it));
                }
            });
            // The remaining payments have changed in this service, but are not in this part of the
            // ledger.
            ours.keySet()
                    .forEach(order -> confirm(order, null).ifPresent(it -> found.put(order, it)));
        }
        return List.copyOf(found.values());
    }

    private Map<OrderId, LedgerEntry> entries(Instant from, Instant until) {
        Map<OrderId, LedgerEntry> entries = new HashMap<>();
        String cursor = null;
        do {
            var page = provider.ledger(from, until, cursor);
            page.entries().forEach(entry -> entries.merge(entry.orderId(), entry, LATER));
            cursor = page.next();
        } while (cursor != null);
        return entries;
    }

    /// Reads one payment again from the database and from the provider, and returns the difference
    /// if there still is one.
    ///
    /// @param entry the ledger's entry, which is used if the provider's lookup does not find the
    ///   payment
    Optional<PaymentDifference> confirm(OrderId order, @Nullable LedgerEntry entry) {
        var payment = payments.find(order).orElse(null);
        if (payment != null
                && (payment.test() != mode.test()
                        || payment.updatedAt().isAfter(clock.instant().minus(GRACE)))) {
            return Optional.empty();
        }
        // The refunds are read before the provider is asked, because one may be confirmed between
        // the two reads.
        long notRefunded = notRefundedByProvider(order);
        var latest =
                find(payment == null ? new Charge(order, 0, 1, null) : payment.charge())
                        .map(intent -> intent.entry(order))
                        .orElse(entry);
        boolean isLeftToRefunds =
                payment != null
                        && payment.status() == PaymentStatus.RETURNED
                        && latest != null
                        && latest.money() == Money.CAPTURED
                        && latest.amount() - latest.refunded() <= notRefunded;
        return isLeftToRefunds
                ? Optional.empty()
                : PaymentDifference.between(order, payment, latest, mode);
    }

    /// Returns the sum of an order's refunds that the provider has not paid out: those that are
    /// still open, and those that reached the customer in another way.
    private long notRefundedByProvider(OrderId order) {
        return refunds.of(Set.of(order)).stream()
                .filter(refund -> refund.state() != RefundState.REFUNDED)
                .mapToLong(Refund::amount)
                .sum();
    }

    /// Asks about the disputes that are not decided, in case the webhook of a decision was lost.
    ///
    /// @throws LedgerUnavailable if the provider does not answer
    void updateDisputes() {
        for (var payment : payments.of(disputes.undecided()).values()) {
            find(payment.charge())
                    .ifPresent(intent -> disputes.update(payment.orderId(), intent.disputes()));
        }
    }

    private Optional<Intent> find(Charge charge) {
        return switch (provider.find(charge)) {
            case Intent intent -> Optional.of(intent);
            case NotKnown _ -> Optional.empty();
            case Unknown(var reason) -> throw new LedgerUnavailable(reason);
        };
    }
}
