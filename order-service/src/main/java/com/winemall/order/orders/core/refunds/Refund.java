package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentProvider.ChargedBack;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Disputed;
import com.winemall.order.orders.core.payments.PaymentProvider.InDoubt;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A refund and its processing state.
///
/// @param id the refund ID; equals the order ID for the refund of the remaining balance when an
///   order ends
/// @param orderId the order ID
/// @param amount the refund amount, in minor units of the shop's currency
/// @param state the processing state. `ACCEPTED`: in progress at the provider. `HELD`: blocked by a
///   dispute or an order in doubt. `DUE`: staff must repay an offline payment. `SETTLED`: paid
///   manually. `SET_OFF`: offset against an unpaid balance. `CHARGED_BACK`: repaid by a chargeback
/// @param attempt the attempt number, starting at 1. A new attempt starts only after the provider
///   rejects the previous one
/// @param error the provider's last failure reason
/// @param settlement how staff paid a manually settled refund, as shown to the customer
/// @param settledBy the name of the staff member who settled the refund
/// @param requestedAt when the refund was requested
/// @param since when the current state or attempt began
/// @param dueAt when the next automatic processing step is due
@RecordBuilder
public record Refund(
        UUID id,
        OrderId orderId,
        long amount,
        RefundState state,
        int attempt,
        @Nullable String error,
        @Nullable String settlement,
        @Nullable String settledBy,
        Instant requestedAt,
        Instant since,
        @Nullable Instant dueAt)
        implements RefundBuilder.With {

    /// One instance's lease on a step. It outlasts the three provider requests that a step may
    /// need.
    public static final Duration LEASE = Duration.ofSeconds(20);

    /// Providers limit the attempts to cancel a payment. Automatic retries stop early, to leave
    /// some for staff.
    private static final int ATTEMPTS_MAX = 3;

    private static final int RETRY_FACTOR = 6;
    private static final Duration POLL_MAX = Duration.ofHours(1);

    /// A confirmed refund is checked daily for this long, in case it fails later and the webhook
    /// about that is lost. Stripe reports a failure within weeks.
    private static final Duration LATE_FAILURE_WINDOW = Duration.ofDays(45);

    public static Refund requested(UUID id, OrderId order, long amount, Instant now, Instant due) {
        return new Refund(
                id, order, amount, RefundState.REQUESTED, 1, null, null, null, now, now, due);
    }

    /// What the provider's record of the payment says about this refund.
    ///
    /// @param disputes the payment's disputes, including decisions recorded by staff
    /// @return empty if the refund still has to be requested from the provider
    Optional<RefundResponse> responseFrom(Intent intent, List<Dispute> disputes) {
        var existing = findExistingIn(intent);
        var failure = Optional.ofNullable(intent.refunds().get(name(attempt)));
        if (existing.isPresent()) {
            return existing;
        }
        if (failure.isEmpty() && state == RefundState.REFUNDED) {
            return Optional.of(new Refunded());
        }
        // A dispute takes precedence over a failure. Otherwise staff might pay a failed refund by
        // hand, and the bank might return the same money.
        return responseOf(disputes, intent).or(() -> failure).or(() -> responseOf(intent.status()));
    }

    private static Optional<RefundResponse> responseOf(List<Dispute> disputes, Intent intent) {
        if (disputes.stream().anyMatch(Dispute::blocksRefunds)) {
            return Optional.of(new Disputed());
        }
        long lost =
                disputes.stream()
                        .filter(it -> it.status() == DisputeStatus.LOST)
                        .mapToLong(Dispute::amount)
                        .sum();
        if (lost == 0) {
            return Optional.empty();
        }
        return Optional.of(
                lost >= intent.amount() - intent.refunded()
                        ? new ChargedBack()
                        : new RefundFailed(
                                "the bank has returned a part in a dispute: pay only the rest"));
    }

    private Optional<RefundResponse> responseOf(IntentStatus intentStatus) {
        if (state == RefundState.FAILED) {
            // A failed refund stays failed until staff begin another attempt.
            return Optional.of(new RefundFailed(Objects.requireNonNull(error)));
        }
        return switch (intentStatus) {
            case NONE, AUTHORIZED -> Optional.of(new RefundFailed("no money is captured"));
            // Staff have already refunded the whole payment in the provider's dashboard.
            case RETURNED -> Optional.of(new Refunded());
            case CAPTURED -> Optional.empty();
        };
    }

    /// Detects a possible duplicate partial refund: the provider has refunded more than the shop's
    /// records explain, because a record was lost or staff used the provider's dashboard. A retry
    /// by staff confirms that it is not a duplicate.
    ///
    /// @param ofOrder all refunds of the order
    public boolean mayBePaidAlready(Intent intent, Collection<Refund> ofOrder) {
        long explained =
                ofOrder.stream()
                        .filter(it -> it.isAccountedFor(intent))
                        .mapToLong(Refund::amount)
                        .sum();
        return attempt == 1 && !id.equals(orderId.value()) && intent.refunded() > explained;
    }

    private boolean isAccountedFor(Intent intent) {
        return state.isPaid() || findExistingIn(intent).isPresent();
    }

    private Optional<RefundResponse> findExistingIn(Intent intent) {
        return IntStream.rangeClosed(1, attempt)
                .mapToObj(it -> intent.refunds().get(name(it)))
                .filter(it -> it != null && !(it instanceof RefundFailed))
                .findFirst();
    }

    /// Creates the request to the provider. It requests no more than the refundable balance,
    /// because staff may have refunded a part in the provider's dashboard.
    RefundRequest request(Intent intent) {
        long refundable = intent.amount() - intent.refunded();
        return new RefundRequest(name(attempt), Math.min(amount, refundable), refundable);
    }

    /// Returns the name of an attempt, which is unique within the payment. Providers store these
    /// names, so their format must not change.
    private String name(int ofAttempt) {
        var first = id.equals(orderId.value()) ? "rest" : id.toString();
        return ofAttempt == 1 ? first : first + "-" + ofAttempt;
    }

    /// Returns the refund's next state for a provider response.
    public Refund after(RefundResponse response, PaymentSettings settings, Instant now) {
        return switch (response) {
            case Refunded _ -> refunded(now);
            case RefundPending _ -> withNextPoll(RefundState.ACCEPTED, null, now);
            case Disputed _, InDoubt _ -> withNextPoll(RefundState.HELD, null, now);
            case ChargedBack _ -> withState(RefundState.CHARGED_BACK, null, now, null);
            case RefundFailed(var reason) -> withState(RefundState.FAILED, reason, now, null);
            case RefundRejected(var reason) ->
                    attempt < ATTEMPTS_MAX
                            ? nextAttempt(
                                    reason,
                                    now,
                                    now.plus(
                                            settings.refundRetryDelay()
                                                    .multipliedBy(
                                                            Math.powExact(
                                                                    RETRY_FACTOR, attempt - 1))))
                            : withState(RefundState.FAILED, reason, now, null);
            case Unknown(var reason) ->
                    state == RefundState.REFUNDED
                            ? refunded(now)
                            : withNextPoll(
                                    state, state == RefundState.FAILED ? error : reason, now);
        };
    }

    private Refund refunded(Instant now) {
        boolean mayFail =
                state != RefundState.REFUNDED || now.isBefore(since.plus(LATE_FAILURE_WINDOW));
        return withState(
                RefundState.REFUNDED, null, now, mayFail ? now.plus(Duration.ofDays(1)) : null);
    }

    /// Polls with backoff: the next check comes after a tenth of the time already waited.
    private Refund withNextPoll(RefundState to, @Nullable String reason, Instant now) {
        var tenth = Duration.between(to == state ? since : now, now).dividedBy(10);
        long delay =
                Math.max(
                        PaymentSettings.RETRY_MIN.toMillis(),
                        Math.min(tenth.toMillis(), POLL_MAX.toMillis()));
        return withState(to, reason, now, now.plusMillis(delay));
    }

    /// Begins another attempt at once, after staff have removed the cause of the failure.
    public Refund retried(Instant now) {
        return nextAttempt(null, now, now);
    }

    public Refund dueFromStaff(Instant now) {
        return withState(RefundState.DUE, null, now, null);
    }

    public Refund setOff(Instant now) {
        return withState(RefundState.SET_OFF, null, now, null);
    }

    public Refund settled(String note, String by, Instant now) {
        return with().state(RefundState.SETTLED)
                .settlement(note)
                .settledBy(by)
                .since(now)
                .dueAt(null)
                .build();
    }

    /// Returns a settled refund whose settlement is empty.
    public Refund withoutNotes() {
        return settled("", Objects.requireNonNull(settledBy), since);
    }

    private Refund nextAttempt(@Nullable String reason, Instant now, Instant due) {
        return new Refund(
                id,
                orderId,
                amount,
                RefundState.REQUESTED,
                attempt + 1,
                reason,
                null,
                null,
                requestedAt,
                now,
                due);
    }

    private Refund withState(
            RefundState to, @Nullable String reason, Instant now, @Nullable Instant due) {
        return with().state(to)
                .error(reason)
                .settlement(null)
                .settledBy(null)
                .since(to == state ? since : now)
                .dueAt(due)
                .build();
    }
}
