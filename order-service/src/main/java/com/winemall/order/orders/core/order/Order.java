package com.winemall.order.orders.core.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The order aggregate root: its [OrderState], and the transitions that change it. Those of three
/// subjects are in [OfflinePaymentState], [GracePeriod] and [Dispatch]. Amounts are in minor units.
///
/// Mutable and not thread-safe. Only the transaction that holds its row lock may change it, through
/// `LockedOrder`.
public final class Order {

    private final OrderRevision revision;

    /// Rehydrates a stored order.
    public Order(OrderState state) {
        this.revision = new OrderRevision(state);
    }

    /// Creates an order from a customer's or staff member's checkout.
    public static Order placed(
            OrderId id,
            CustomerId customer,
            List<LineItem> lines,
            WhenOutOfStock whenOutOfStock,
            Checkout checkout,
            @Nullable Fulfilment fulfilment,
            OrderTimes times,
            Instant now) {
        var origin = checkout.placedBy() == null ? OrderOrigin.CHECKOUT : OrderOrigin.STAFF;
        var terms = Placement.Terms.standard(origin, whenOutOfStock);
        var placement = Placement.of(id, customer, terms, times, now);
        return new Order(OrderState.pending(placement, lines, checkout, fulfilment, times));
    }

    /// Creates an order that a limited sale places for a customer.
    public static Order ofSale(
            OrderId id,
            CustomerId customer,
            List<LineItem> lines,
            Placement.Terms terms,
            OrderTimes times,
            Instant now) {
        var placement = Placement.of(id, customer, terms, times, now);
        return new Order(OrderState.pending(placement, lines, Checkout.NONE, null, times));
    }

    /// Creates an order that replaces bottles of this one.
    public Order replacement(
            OrderId id,
            List<LineItem> lines,
            Staff by,
            @Nullable Fulfilment destination,
            OrderTimes times,
            Instant now) {
        var terms = Placement.Terms.standard(OrderOrigin.STAFF, WhenOutOfStock.CANCEL);
        var placement = Placement.of(id, customerId(), terms, times, now).withReplaces(id());
        var checkout = Checkout.NONE.withPlacedBy(by);
        return new Order(OrderState.pending(placement, lines, checkout, destination, times));
    }

    /// Creates an order that reinstates this lapsed one, with its prices and conditions.
    public Order successor(
            Placement next, Checkout checkout, OfflinePayment ledger, OrderTimes times) {
        var lines =
                bill().remainingLines().stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), it.unitPrice()))
                        .toList();
        var pending =
                OrderState.pending(next.withReinstates(id()), lines, checkout, fulfilment(), times);
        var basis = billing().basis().forSuccessor(lines);
        return new Order(
                pending.withConditions(conditions())
                        .withHolds(
                                Holds.NONE
                                        .withPostponedUntil(holds().postponedUntil())
                                        .withHeldForWithdrawal(holds().heldForWithdrawal()))
                        .withOfflinePayment(ledger)
                        .withBilling(pending.billing().withBasis(basis)));
    }

    /// Called once, when the order is placed.
    @Internal
    public void setConditions(Conditions conditions) {
        revision.prepare(it -> it.withConditions(conditions));
    }

    /// Gives an order the address of a paid one before it is placed, and asks for that one's box.
    public void requestBoxOf(Order first) {
        if (state().conditions() != null) {
            throw new IllegalStateException("order " + id() + " is already placed");
        }
        revision.prepare(it ->
                it.withPlacement(placement().withRequestedBoxId(first.id()))
                        .withHandover(handover().withFulfilment(first.fulfilment()))
                        .withHolds(holds().withPostponedUntil(first.holds().postponedUntil())));
    }

    /// Puts an order on hold before it is stored. Idempotent, because a failed commit is retried.
    public void holdForBlockedMailboxFromStart() {
        revision.prepare(it -> it.withHolds(holds().withHeldForBlockedMailbox(true)));
    }

    // The saga's outcomes.

    /// Records the version of the saga's outcome.
    @Internal
    public void outcomeApplied(long outcomeVersion) {
        changeProgress(Change.INTERNAL, it -> it.withSagaVersion(outcomeVersion));
    }

    @Internal
    public void setDueAt(@Nullable Instant next) {
        changeProgress(Change.INTERNAL, it -> it.withDueAt(next));
    }

    @Internal
    public void backorder(int position, Instant resendAt) {
        changeProgress(Change.VISIBLE, it -> it.withPosition(position));
        move(OrderTransition.BACKORDER, resendAt);
    }

    /// Sets the prices once the stock is reserved. A backorder leaves its queue.
    @Internal
    public void price(Bill priced) {
        changeProgress(Change.VISIBLE, it -> it.withPosition(null));
        setBill(priced);
    }

    @Internal
    public void requestPayment(Instant deadline) {

        changeDeadline(
                Change.VISIBLE,
                it -> it.withPaymentDueAt(deadline).withDeadlineCountsFrom(revision.now()));
        move(OrderTransition.REQUEST_PAYMENT, deadline);
    }

    @Internal
    public void requestCancellation(Cancellation cancellation, Instant resendAt) {
        changeProgress(Change.VISIBLE, it -> it.withCancellation(cancellation));
        reschedule(resendAt);
    }

    /// Ends the order before the saga has compensated.
    ///
    /// @param resendAt when to resend the event to the saga
    @Internal
    public void end(Cancellation cancellation, Instant resendAt) {
        boolean isTimeout = cancellation.reason() == CancelReason.PAYMENT_TIMEOUT;
        move(isTimeout ? OrderTransition.TIME_OUT : OrderTransition.CANCEL, resendAt);
        recordEnd(cancellation);
    }

    /// Ends the order because the saga has compensated.
    @Internal
    public void endAfterCompensation(Cancellation cancellation) {
        move(OrderTransition.ofSagaCancellation(cancellation.reason()), null);
        recordEnd(cancellation);
    }

    /// Keeps the reason, and any note or message that staff wrote.
    private void recordEnd(Cancellation cancellation) {
        changeProgress(
                Change.VISIBLE, it -> it.withReason(cancellation.reason()).withPosition(null));
        if (cancellation.reason() == CancelReason.OPERATOR
                && (cancellation.note() != null || cancellation.message() != null)) {
            changeProgress(Change.VISIBLE, it -> it.withCancellation(cancellation));
        }
    }

    // The payment.

    @Internal
    public void startPaying() {
        changeStatus(OrderTransition.START_PAYMENT, Change.TRANSIENT);
        setDueAt(null);
    }

    @Internal
    public void authorize(@Nullable Instant resendAt) {
        move(OrderTransition.AUTHORISE_PAYMENT, resendAt);
    }

    @Internal
    public void failPayment() {
        move(OrderTransition.FAIL_PAYMENT, deadline().paymentDueAt());
    }

    @Internal
    public void markPaid(boolean byTestPayment) {
        if (byTestPayment) {
            changeHolds(it -> it.withPaymentHold(FulfilmentHold.TEST_PAYMENT));
        }
        move(OrderTransition.CAPTURE_PAYMENT, null);
    }

    /// Moves the payment deadline. It also moves while a payment is in progress, so that the
    /// customer has the extra time if that payment fails.
    @Internal
    public void extend(Instant deadline) {
        changeDeadline(Change.VISIBLE, it -> it.withPaymentDueAt(deadline));
        reschedule(status() == OrderStatus.NOTPAYED ? deadline : progress().dueAt());
    }

    @Internal
    public void awaitEmail() {
        changeDeadline(Change.INTERNAL, it -> it.withEmailAwaitedSince(revision.now()));
    }

    @Internal
    public void markNotified(Instant at) {
        changeDeadline(Change.INTERNAL, it -> it.withNotifiedAt(at).withEmailAwaitedSince(null));
    }

    @Internal
    public void countExtension() {
        changeDeadline(Change.INTERNAL, it -> it.withExtensions(it.extensions() + 1));
    }

    @Internal
    public void setRetryTime(Duration total) {
        changeDeadline(Change.INTERNAL, it -> it.withRetryTime(total));
    }

    @Internal
    public void markDelayedByOutage() {
        changeDeadline(Change.VISIBLE, it -> it.withIsDelayedByOutage(true));
    }

    @Internal
    public void countDeadlineFrom(Instant time) {
        changeDeadline(Change.INTERNAL, it -> it.withDeadlineCountsFrom(time));
    }

    // The bill and the holds.

    @Internal
    public void setDeliveryRate(DeliveryRate rate) {
        revision.edit(it -> it.withConditions(conditions().withDelivery(rate)));
    }

    @Internal
    public void setBill(Bill next) {
        changeBilling(it -> it.withBill(next));
    }

    @Internal
    public void changeBilling(UnaryOperator<Billing> edit) {
        long total = total();
        revision.edit(it -> it.withBilling(edit.apply(billing())));
        if (total() != total) {
            scheduleNowIfDecided();
        }
    }

    /// Called once product-service has settled all units removed from the order.
    @Internal
    public void countUnitsKept() {
        var kept =
                lines().stream()
                        .map(it -> it.writtenOff() + (status().isEnded() ? 0 : it.quantity()))
                        .toList();
        revision.edit(Change.INTERNAL, it -> it.withBilling(billing().withUnitsKept(kept)));
    }

    @Internal
    public void changeHolds(UnaryOperator<Holds> edit) {
        boolean wasShort = holds().isShort();
        revision.edit(it -> it.withHolds(edit.apply(holds())));
        if (holds().isShort() != wasShort) {
            scheduleNowIfDecided();
        }
    }

    @Internal
    public void countUnitsWithdrawn(int units) {
        if (units != holds().unitsWithdrawn()) {
            revision.edit(Change.INTERNAL, it -> it.withHolds(holds().withUnitsWithdrawn(units)));
        }
    }

    @Internal
    public void setInDoubt(boolean inDoubt) {
        revision.edit(Change.BY_AUDIT, it -> it.withHolds(holds().withInDoubt(inDoubt)));
    }

    // The customer.

    /// Records the terms and the age that the customer confirmed. Earlier confirmations are kept.
    @Internal
    public void confirm(@Nullable String termsVersion, @Nullable Integer age) {
        if (termsVersion != null && checkout().termsVersion() == null) {
            changeCheckout(it -> it.withTermsVersion(termsVersion));
        }
        if (age != null && checkout().confirmedAge() == null) {
            changeCheckout(it -> it.withConfirmedAge(age));
        }
    }

    /// Gives a guest's order to the account that has claimed it.
    @Internal
    public void transferTo(CustomerId account) {
        changeOwner(account, customerId(), fulfilment());
    }

    /// Gives a claimed order back to its guest.
    @Internal
    public void takeBack() {
        changeOwner(Objects.requireNonNull(placement().claimedFrom()), null, null);
    }

    private void changeOwner(
            CustomerId owner, @Nullable CustomerId guest, @Nullable Fulfilment ofGuest) {
        var next =
                placement()
                        .with()
                        .customerId(owner)
                        .claimedAt(revision.now())
                        .claimedFrom(guest)
                        .claimedFulfilment(ofGuest)
                        .build();
        revision.edit(it -> it.withPlacement(next));
    }

    /// Ends the guest's right to take the order back.
    @Internal
    public void finaliseClaim() {
        var next = placement().withClaimedFrom(null).withClaimedFulfilment(null);
        revision.edit(Change.INTERNAL, it -> it.withPlacement(next));
    }

    @Internal
    public void eraseCancellationTexts() {
        var previous = progress().cancellation();
        var cancellation = previous == null ? null : new Cancellation(previous.reason(), null);
        changeProgress(Change.INTERNAL, it -> it.withCancellation(cancellation));
    }

    @Internal
    public void eraseAddresses() {
        var handover = handover().withErasedCountry(handover().country()).withFulfilment(null);
        finaliseClaim();
        changeCheckout(it -> it.withGiftMessage(null));
        revision.edit(Change.INTERNAL, it -> it.withHandover(handover));
    }

    // What the transitions share.

    void move(OrderTransition transition, @Nullable Instant due) {
        changeStatus(transition, Change.VISIBLE);
        reschedule(due);
    }

    /// The only place where an order's status changes.
    ///
    /// @throws IllegalStateException if the transition is not allowed from the current status
    private void changeStatus(OrderTransition transition, Change change) {
        if (!transition.isAllowedFrom(status())) {
            throw new IllegalStateException(
                    "%s is not allowed for order %s in status %s"
                            .formatted(transition, id(), status()));
        }
        changeProgress(change, it -> it.withStatus(transition.target()));
    }

    private void reschedule(@Nullable Instant due) {
        changeProgress(Change.VISIBLE, it -> it.withDueAt(due));
        scheduleNowIfDecided();
    }

    /// Triggers the timer when recorded payments cover the order, or when a reopened order has lost
    /// its stock, whichever change caused it.
    void scheduleNowIfDecided() {
        if (offline().isCovered() || offline().hasLostStock()) {
            setDueAt(revision.now());
        }
    }

    private void changeProgress(Change change, UnaryOperator<Progress> edit) {
        revision.edit(change, it -> it.withProgress(edit.apply(progress())));
    }

    private void changeCheckout(UnaryOperator<Checkout> edit) {
        revision.edit(Change.INTERNAL, it -> it.withCheckout(edit.apply(checkout())));
    }

    void changeDeadline(Change change, UnaryOperator<PaymentDeadline> edit) {
        revision.edit(change, it -> it.withDeadline(edit.apply(deadline())));
    }

    void changeHandover(UnaryOperator<Handover> edit) {
        revision.edit(it -> it.withHandover(edit.apply(handover())));
    }

    // Queries.

    /// Returns whether the saga rejected the order, so that the customer never got a payment
    /// request.
    public boolean wasRejected() {
        return status().isEnded()
                && deadline().paymentDueAt() == null
                && progress().cancellation() == null;
    }

    /// Whether it awaits a payment, and the deadline has passed.
    public boolean isOverdue(Instant now) {
        var dueAt = deadline().paymentDueAt();
        return status().awaitsPayment() && dueAt != null && !now.isBefore(dueAt);
    }

    /// Returns whether the payment window has yet to start, because its customer has not been
    /// emailed.
    public boolean awaitsEmail() {
        return deadline().emailAwaitedSince() != null && offlinePayment() == null;
    }

    /// Whether it has left the shop, and all its bottles or all its money were refunded since.
    public boolean isRefunded() {
        return billing().refunded() || (status().isDispatched() && bill().units() == 0);
    }

    /// Whether the shop has all its money, and no hold concerns the payment.
    public boolean isPaidBeyondQuestion() {
        return status().isPaid()
                && offline().moneyMissing() == 0
                && holds().paymentHold() == null
                && !holds().inDoubt();
    }

    /// Whether its customer has withdrawn from all of it, and the shop has yet to settle that. An
    /// order that is held without a return has a withdrawal statement, which covers all of it.
    public boolean isWithdrawn() {
        return holds().unitsWithdrawn() == 0
                ? holds().heldForWithdrawal()
                        && (status() == OrderStatus.NOTPAYED || status().isInShop())
                : holds().unitsWithdrawn() >= bill().units();
    }

    /// Returns the hold that takes precedence. Others may remain when it ends.
    public @Nullable FulfilmentHold hold() {
        return holds().first(status(), offline().moneyMissing() > 0);
    }

    public OfflinePaymentState offline() {
        return new OfflinePaymentState(this);
    }

    public GracePeriod grace() {
        return new GracePeriod(this);
    }

    public Dispatch dispatch() {
        return new Dispatch(this);
    }

    @Internal
    public OrderRevision revision() {
        return revision;
    }

    // The state. Its records are snapshots, so read them again after a change.

    public OrderState state() {
        return revision.state();
    }

    /// Returns the state that the order had when it was loaded.
    public OrderState stateBefore() {
        return revision.initial();
    }

    /// Call it only for an order that an `OrderBatch` has placed.
    public Conditions conditions() {
        return Objects.requireNonNull(state().conditions());
    }

    public Placement placement() {
        return state().placement();
    }

    public Checkout checkout() {
        return state().checkout();
    }

    public Progress progress() {
        return state().progress();
    }

    public PaymentDeadline deadline() {
        return state().deadline();
    }

    public Billing billing() {
        return state().billing();
    }

    public @Nullable OfflinePayment offlinePayment() {
        return state().offlinePayment();
    }

    public Corrections corrections() {
        return state().corrections();
    }

    public Holds holds() {
        return state().holds();
    }

    public Handover handover() {
        return state().handover();
    }

    // Shortcuts to what nearly every rule reads. Read any other field from its record.

    public OrderId id() {
        return placement().id();
    }

    public CustomerId customerId() {
        return placement().customerId();
    }

    public Placement.Terms terms() {
        return placement().terms();
    }

    public OrderStatus status() {
        return progress().status();
    }

    public long version() {
        return progress().version();
    }

    public Bill bill() {
        return billing().bill();
    }

    public List<LineItem> lines() {
        return bill().lines();
    }

    public long total() {
        return bill().total();
    }

    public @Nullable Fulfilment fulfilment() {
        return handover().fulfilment();
    }

    /// A member of staff, with the name at that time.
    public record Staff(CustomerId id, String name) {}

    /// @param note the internal note, for staff
    /// @param message what staff wrote for the customer
    public record Cancellation(
            CancelReason reason, @Nullable String note, @Nullable String message) {

        public Cancellation(CancelReason reason, @Nullable String note) {
            this(reason, note, null);
        }

        public boolean byStaff() {
            return reason != CancelReason.CUSTOMER_REQUEST;
        }
    }
}
