package com.winemall.order.providers;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Comparison;
import com.winemall.audit.Violation;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.disputes.DisputeHandler;
import com.winemall.order.orders.payments.PaymentRepository;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.order.orders.storage.OrderRepository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Compares our payments with the provider's own records, in both directions. The audit does so for
/// recent payments, [ReconciliationJob] each night for those of the last days. A difference is
/// compared again each time, until it is settled. Payments that staff have recorded are left out.
@Component
class LedgerReconciler implements Comparison {

    private static final AuditRule RULE = AuditRule.PAYMENT_MATCHES_PROVIDER;

    /// More recent changes may be visible on one side only.
    private static final Duration GRACE = RULE.grace();

    /// A long data loss leaves more differences than can be rechecked during the audit's request.
    private static final Duration AUDIT_RECHECK_TIME = Duration.ofSeconds(15);

    private final OrderRepository orders;
    private final LostPeriodRepository lostPeriods;
    private final PaymentProvider provider;
    private final PaymentRepository payments;
    private final RefundRepository refunds;
    private final PaymentDifferenceRepository differences;
    private final OrderInDoubtService inDoubt;
    private final DisputeHandler disputes;
    private final Supplier<PaymentMode> mode;
    private final ReconciliationSettings settings;
    private final Clock clock;

    LedgerReconciler(
            OrderRepository orders,
            LostPeriodRepository lostPeriods,
            PaymentProvider provider,
            PaymentRepository payments,
            RefundRepository refunds,
            PaymentDifferenceRepository differences,
            OrderInDoubtService inDoubt,
            DisputeHandler disputes,
            Supplier<PaymentMode> mode,
            ReconciliationSettings settings,
            Clock clock) {
        this.orders = orders;
        this.lostPeriods = lostPeriods;
        this.provider = provider;
        this.payments = payments;
        this.refunds = refunds;
        this.differences = differences;
        this.inDoubt = inDoubt;
        this.disputes = disputes;
        this.mode = mode;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public Check compare() {
        // An audit with a rule that has not run does not end the stop of shipments.
        if (!lostPeriods.uncompared().isEmpty()) {
            return Check.notRun(RULE, "the period that the database lost is still being compared");
        }
        try {
            var found = reconcile(settings.auditWindow(), AUDIT_RECHECK_TIME);
            return Check.of(
                    RULE,
                    found.stream()
                            .map(it -> new Violation(it.orderId().value(), it.toString()))
                            .toList());
        } catch (LedgerUnavailableException e) {
            return Check.notRun(RULE, "could not be queried: " + e.getMessage());
        }
    }

    /// Compares the payments that have changed lately, and those that differed before. Stores the
    /// differences, and puts their orders on hold.
    ///
    /// @param recheckTime the time budget for rechecking known discrepancies. They are checked in
    ///   random order, and any not reached are left unchanged
    /// @throws LedgerUnavailableException if the provider does not respond
    Collection<PaymentDifference> reconcile(Duration window, Duration recheckTime) {
        var now = clock.instant();
        var before = new ArrayList<>(differences.all());
        Collections.shuffle(before);
        var found = differences(now.minus(window), now);
        List<OrderId> settled = new ArrayList<>();
        var deadline = clock.instant().plus(recheckTime);
        for (var existing : before) {
            var order = existing.orderId();
            if (clock.instant().isAfter(deadline)) {
                found.putIfAbsent(order, existing);
            } else if (!found.containsKey(order)) {
                confirm(order, existing.reference(), null)
                        .or(() ->
                                payments.find(order)
                                        .filter(this::hasJustChanged)
                                        .map(_ -> existing))
                        .ifPresentOrElse(it -> found.put(order, it), () -> settled.add(order));
            }
        }
        differences.store(found.values(), settled, now);
        inDoubt.holdOrdersWithDifferences();
        return found.values();
    }

    /// Compares the payments of one slice of time, and stores the differences.
    ///
    /// @return the end of the slice
    /// @throws LedgerUnavailableException if the provider does not respond
    Instant compareSlice(Instant from) {
        var until = from.plus(LedgerReader.SHORT_PERIOD);
        differences.store(differences(from, until).values(), List.of(), clock.instant());
        return until;
    }

    private boolean hasJustChanged(Payment payment) {
        return payment.updatedAt().isAfter(clock.instant().minus(GRACE));
    }

    /// Returns the differences among the payments that changed in this period, in this service or
    /// at the provider. It also records the period's disputes, whose webhooks may have been lost.
    ///
    /// @throws LedgerUnavailableException if the provider does not respond
    private Map<OrderId, PaymentDifference> differences(Instant from, Instant until) {
        Map<OrderId, PaymentDifference> found = new LinkedHashMap<>();
        new LedgerReader(provider)
                .forEachSlice(
                        from,
                        until,
                        slice -> {
                            updateDisputes(slice.disputed());
                            found.putAll(differences(slice));
                        });
        return found;
    }

    private Map<OrderId, PaymentDifference> differences(LedgerReader.Slice slice) {
        Map<OrderId, PaymentDifference> found = new LinkedHashMap<>();
        var shopPayments = new HashMap<>(payments.changed(slice.from(), slice.until()));
        shopPayments.putAll(payments.of(slice.entries().keySet()));
        shopPayments.values().removeIf(Payment::isOffline);
        slice.entries()
                .forEach((order, entry) -> {
                    if (PaymentDifference.between(
                                    order, shopPayments.remove(order), entry, mode.get())
                            .isPresent()) {
                        confirm(order, entry.reference(), entry)
                                .ifPresent(it -> found.put(order, it));
                    }
                });
        // The remaining payments have changed in this service, but are not in this part of the
        // ledger.
        shopPayments
                .keySet()
                .forEach(order ->
                        confirm(order, /* reference= */ null, /* entry= */ null)
                                .ifPresent(it -> found.put(order, it)));
        return found;
    }

    /// Reads one payment again from the database and from the provider, and returns the difference
    /// if there still is one.
    ///
    /// @param reference the provider's id of the payment, in case this service has none
    /// @param entry the ledger's entry, which is used if the provider's lookup does not find the
    ///   payment
    private Optional<PaymentDifference> confirm(
            OrderId order, @Nullable String reference, @Nullable LedgerEntry entry) {
        var payment = payments.find(order).orElse(null);
        if (payment != null && (payment.test() != mode.get().test() || hasJustChanged(payment))) {
            return Optional.empty();
        }
        // The refunds are read before the provider is queried, because one may be confirmed between
        // the two reads.
        long notRefunded = keptForBox(order) + notRefundedByProvider(order);
        var latest =
                find(chargeOf(order, payment, reference))
                        .map(intent -> intent.entry(order).withReference(intent.reference()))
                        .orElse(entry);
        boolean isLeftToRefunds =
                payment != null
                        && payment.status() == PaymentStatus.RETURNED
                        && !payment.isOffline()
                        && latest != null
                        && latest.status() == IntentStatus.CAPTURED
                        && latest.amount() - latest.refunded() <= notRefunded;
        return isLeftToRefunds
                ? Optional.empty()
                : PaymentDifference.between(order, payment, latest, mode.get());
    }

    private long keptForBox(OrderId order) {
        return orders.find(order).map(it -> it.billing().keptForBox()).orElse(0L);
    }

    /// Returns the sum of an order's refunds that the provider has not paid out: those that are
    /// still open, and those that reached the customer in another way.
    private long notRefundedByProvider(OrderId order) {
        return refunds.of(Set.of(order)).stream()
                .filter(refund -> refund.state() != RefundState.REFUNDED)
                .mapToLong(Refund::amount)
                .sum();
    }

    /// Fetches the disputes that are not decided, in case the webhook of a decision was lost.
    ///
    /// @throws LedgerUnavailableException if the provider does not respond
    void updateDisputes() {
        updateDisputes(disputes.undecided());
    }

    private void updateDisputes(Set<OrderId> disputed) {
        for (var payment : payments.of(disputed).values()) {
            find(payment.charge())
                    .ifPresent(intent -> disputes.update(payment.orderId(), intent.disputes()));
        }
    }

    /// Fetches the provider's record of an order, which need not exist in this service.
    ///
    /// @throws LedgerUnavailableException if the provider does not respond
    Optional<Intent> intentOf(OrderId order) {
        var reference = differences.of(order).map(PaymentDifference::reference).orElse(null);
        var payment = payments.find(order).orElse(null);
        boolean mayHaveMoney =
                provider.isConfigured()
                        || reference != null
                        || (payment != null && !payment.isOffline() && payment.amount() > 0);
        return mayHaveMoney ? find(chargeOf(order, payment, reference)) : Optional.empty();
    }

    private static Charge chargeOf(
            OrderId order, @Nullable Payment payment, @Nullable String reference) {
        var charge = payment == null ? new Charge(order, 0, 1, null) : payment.charge();
        return charge.reference() == null ? charge.withReference(reference) : charge;
    }

    private Optional<Intent> find(Charge charge) {
        return switch (provider.find(charge)) {
            case Intent intent -> Optional.of(intent);
            case IntentNotFound _ -> Optional.empty();
            case Unknown(var reason) -> throw new LedgerUnavailableException(reason);
        };
    }
}
