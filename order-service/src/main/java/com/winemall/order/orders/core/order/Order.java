package com.winemall.order.orders.core.order;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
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
import org.jspecify.annotations.Nullable;

/// The order aggregate root. It holds the status and the bill, and delegates to [BillingState],
/// [OfflinePaymentState], [GracePeriod], [Handover] and [OrderRevision]. Amounts are in minor
/// units.
///
/// Mutable and not thread-safe. Only the transaction that holds its row lock may change it, through
/// `LockedOrder`.
public final class Order {

    /// The maximum number of lines in an order request.
    public static final int LINES_MAX = 20;

    private Placement placement;
    private final OrderState state;
    private final OrderStatus statusBefore;

    /// Tracks the unsaved changes, and gives them a version.
    private final OrderRevision revision;

    /// @param state the mutable state, which this order takes ownership of
    Order(Placement placement, OrderState state) {
        this.placement = placement;
        this.state = state;
        this.statusBefore = state.status;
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
        var state = OrderState.pending(lines, checkout, times, now);
        state.fulfilment = fulfilment;
        return new Order(Placement.of(id, customer, terms, times, now), state);
    }

    /// Creates an order that a limited sale places for a customer.
    public static Order ofSale(
            OrderId id,
            CustomerId customer,
            List<LineItem> lines,
            Placement.Terms terms,
            OrderTimes times,
            Instant now) {
        return new Order(
                Placement.of(id, customer, terms, times, now),
                OrderState.pending(lines, Checkout.NONE, times, now));
    }

    /// Creates an order that replaces bottles of this one.
    public Order replacement(
            OrderId id,
            List<LineItem> lines,
            Staff by,
            @Nullable Fulfilment destination,
            OrderTimes times,
            Instant now) {
        var replacement =
                placed(
                        id,
                        customerId(),
                        lines,
                        WhenOutOfStock.CANCEL,
                        Checkout.byStaff(by),
                        destination,
                        times,
                        now);
        replacement.state.replaces = id();
        return replacement;
    }

    /// Creates an order that reinstates this lapsed one, with its prices and conditions.
    public Order successor(
            Placement next, Checkout checkout, OfflinePayment ledger, OrderTimes times) {
        var lines =
                remainingLines().stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), it.unitPrice()))
                        .toList();
        var successor = OrderState.pending(lines, checkout, times, next.at());
        successor.fulfilment = state.fulfilment;
        successor.conditions = conditions();
        successor.offlinePayment = ledger.withRequestedDeadline(next.at());
        successor.reinstates = id();
        successor.basis = state.basis.forSuccessor(lines);
        return new Order(next, successor);
    }

    public BillingState billing() {
        return new BillingState(this, state);
    }

    public OfflinePaymentState offline() {
        return new OfflinePaymentState(this, state);
    }

    public GracePeriod grace() {
        return new GracePeriod(this, state);
    }

    public Handover handover() {
        return new Handover(this, state);
    }

    @Internal
    public OrderRevision revision() {
        return revision;
    }

    /// Called once, when the order is placed.
    @Internal
    public void setConditions(Conditions conditions) {
        state.conditions = conditions;
    }

    @Internal
    public void setDeliveryRate(DeliveryRate rate) {
        revision.edit().conditions = conditions().with(rate);
    }

    /// Puts an order on hold before it is placed.
    public void holdForBlockedMailboxFromStart() {
        if (isPlaced()) {
            throw new IllegalStateException("order " + id() + " is already placed");
        }
        state.heldForBlockedMailbox = true;
    }

    /// Gives a guest's order to the account that has claimed it.
    @Internal
    public void transferTo(CustomerId account) {
        revision.edit().claimedAt = revision.now();
        placement = placement.withCustomer(account);
    }

    /// Returns null unless an account has claimed the order from a guest.
    public @Nullable Instant claimedAt() {
        return state.claimedAt;
    }

    // The saga's outcomes.

    /// Records the version of the saga's outcome.
    @Internal
    public void outcomeApplied(long outcomeVersion) {
        revision.editProgress(Change.INTERNAL).sagaVersion = outcomeVersion;
    }

    @Internal
    public void setDueAt(@Nullable Instant next) {
        revision.editProgress(Change.INTERNAL).dueAt = next;
    }

    @Internal
    public void backorder(int position, Instant resendAt) {
        revision.edit().position = position;
        move(OrderTransition.BACKORDER, resendAt);
    }

    /// Sets the prices once the stock is reserved. A backorder leaves its queue.
    @Internal
    public void price(Bill priced) {
        revision.edit().position = null;
        setBill(priced);
    }

    @Internal
    public void requestPayment(Instant deadline) {
        // The saga has set the deadline, and a stop may have delayed its outcome since.
        revision.edit().deadlineCountsFrom =
                state.status == OrderStatus.PENDING ? placedAt() : revision.now();
        revision.edit().paymentDueAt = deadline;
        move(OrderTransition.REQUEST_PAYMENT, deadline);
    }

    @Internal
    public void requestCancellation(Cancellation cancellation, Instant resendAt) {
        revision.edit().cancellation = cancellation;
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
        revision.edit().reason = cancellation.reason();
        revision.edit().position = null;
        if (cancellation.reason() == CancelReason.OPERATOR
                && (cancellation.note() != null || cancellation.message() != null)) {
            revision.edit().cancellation = cancellation;
        }
    }

    // The payment.

    @Internal
    public void startPaying() {
        changeStatus(OrderTransition.START_PAYMENT, Change.TRANSIENT);
        revision.editProgress(Change.TRANSIENT).dueAt = null;
    }

    @Internal
    public void authorize(@Nullable Instant resendAt) {
        move(OrderTransition.AUTHORISE_PAYMENT, resendAt);
    }

    @Internal
    public void failPayment() {
        move(OrderTransition.FAIL_PAYMENT, state.paymentDueAt);
    }

    @Internal
    public void markPaid(boolean byTestPayment) {
        revision.editProgress(Change.VISIBLE).paymentHold =
                byTestPayment ? FulfilmentHold.TEST_PAYMENT : state.paymentHold;
        move(OrderTransition.CAPTURE_PAYMENT, null);
    }

    /// Moves the payment deadline. It also moves while a payment is in progress, so that the
    /// customer has the extra time if that payment fails.
    @Internal
    public void extend(Instant deadline) {
        revision.edit().paymentDueAt = deadline;
        reschedule(state.status == OrderStatus.NOTPAYED ? deadline : state.dueAt);
    }

    @Internal
    public void setBill(Bill next) {
        revision.edit().bill = next;
        scheduleNowIfDecided();
    }

    /// Triggers the timer when recorded payments cover the order, or when a reopened order has lost
    /// its stock, whichever change caused it.
    void scheduleNowIfDecided() {
        var offline = offline();
        if (offline.isCovered() || offline.hasLostStock()) {
            setDueAt(revision.now());
        }
    }

    /// Records the terms and the age that the customer confirmed. Earlier confirmations are kept.
    @Internal
    public void confirm(@Nullable String termsVersion, @Nullable Integer age) {
        if (termsVersion != null && state.checkout.termsVersion() == null) {
            revision.edit(Change.INTERNAL).checkout = state.checkout.withTerms(termsVersion);
        }
        if (age != null && state.checkout.confirmedAge() == null) {
            revision.edit(Change.INTERNAL).checkout = state.checkout.withConfirmedAge(age);
        }
    }

    @Internal
    public void markNotified(Instant at) {
        revision.edit(Change.INTERNAL).notifiedAt = at;
    }

    @Internal
    public void countDeadlineFrom(Instant time) {
        revision.edit(Change.INTERNAL).deadlineCountsFrom = time;
    }

    @Internal
    public void setPaymentHold(@Nullable FulfilmentHold hold) {
        revision.edit().paymentHold = hold;
    }

    @Internal
    public void setHeldForReview(boolean isHeld) {
        revision.edit().heldForReview = isHeld;
    }

    @Internal
    public void setHeldForBlockedMailbox(boolean isHeld) {
        revision.edit().heldForBlockedMailbox = isHeld;
    }

    @Internal
    public void setHeldForWithdrawal(boolean isHeld) {
        revision.edit().heldForWithdrawal = isHeld;
    }

    @Internal
    public void setShort(boolean isShort) {
        revision.edit().isShort = isShort;
        scheduleNowIfDecided();
    }

    @Internal
    public void setInDoubt(boolean inDoubt) {
        revision.edit(Change.BY_AUDIT).inDoubt = inDoubt;
    }

    @Internal
    public void erasePersonalData() {
        var previous = state.cancellation;
        revision.edit(Change.INTERNAL).cancellation =
                previous == null ? null : new Cancellation(previous.reason(), null);
        revision.edit(Change.INTERNAL).erasedCountry = handover().country();
        revision.edit(Change.INTERNAL).fulfilment = null;
        revision.edit(Change.INTERNAL).checkout = state.checkout.withoutGiftMessage();
    }

    void move(OrderTransition transition, @Nullable Instant due) {
        changeStatus(transition, Change.VISIBLE);
        reschedule(due);
    }

    /// The only place where an order's status changes.
    ///
    /// @throws IllegalStateException if the transition is not allowed from the current status
    private void changeStatus(OrderTransition transition, Change change) {
        if (!transition.isAllowedFrom(state.status)) {
            throw new IllegalStateException(
                    "%s is not allowed for order %s in status %s"
                            .formatted(transition, id(), state.status));
        }
        revision.editProgress(change).status = transition.target();
    }

    private void reschedule(@Nullable Instant due) {
        revision.editProgress(Change.VISIBLE).dueAt = due;
        scheduleNowIfDecided();
    }

    /// Returns whether more than its status, timer and versions have to be stored.
    public boolean hasChangedDetails() {
        return revision.hasChangedDetails();
    }

    /// Returns the status that the order had when it was loaded.
    public OrderStatus statusBefore() {
        return statusBefore;
    }

    /// Returns whether the saga rejected the order, so that the customer never got a payment
    /// request.
    public boolean wasRejected() {
        return state.status.isEnded() && state.paymentDueAt == null && state.cancellation == null;
    }

    public boolean awaitsPayment() {
        return state.status == OrderStatus.NOTPAYED || state.status == OrderStatus.PAYING;
    }

    /// Whether it awaits a payment, and the deadline has passed.
    public boolean isOverdue(Instant now) {
        return awaitsPayment() && !now.isBefore(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Whether it has left the shop, and all its bottles or all its money were refunded since.
    public boolean isRefunded() {
        return state.refunded || (state.status.isDispatched() && units() == 0);
    }

    /// Returns whether only staff can cancel the order. A customer cannot cancel one that has gone
    /// to the cellar, because its parcel may be leaving.
    public boolean needsStaffFor(Cancellation cancellation) {
        return state.status == OrderStatus.PREPARING
                && handover().inCellarSince() != null
                && cancellation.reason() == CancelReason.CUSTOMER_REQUEST;
    }

    /// Creates the cancellation that this caller requests: as the customer if the order is the
    /// caller's own, and otherwise as staff.
    ///
    /// @param note the reason in the caller's words
    /// @param message the message for the customer; ignored if the caller is the customer
    public Cancellation cancellationBy(
            CustomerId caller, @Nullable String note, @Nullable String message) {
        return customerId().equals(caller)
                ? new Cancellation(CancelReason.CUSTOMER_REQUEST, note)
                : new Cancellation(CancelReason.OPERATOR, note, message);
    }

    public Bottles bottles() {
        return bill().bottles();
    }

    /// Returns the units of all lines, in which a case counts once.
    public int units() {
        return lines().stream().mapToInt(LineItem::quantity).reduce(0, Math::addExact);
    }

    /// Returns the offer item whose allotment a line draws from, or null for general stock.
    public @Nullable SaleId itemOf(LineItem line) {
        return line.itemId() == null ? saleId() : line.itemId();
    }

    /// Returns the lines without those that were cancelled or refunded completely.
    public List<LineItem> remainingLines() {
        return lines().stream().filter(line -> line.quantity() > 0).toList();
    }

    public OrderId id() {
        return placement.id();
    }

    public CustomerId customerId() {
        return placement.customerId();
    }

    public WhenOutOfStock whenOutOfStock() {
        return placement.terms().whenOutOfStock();
    }

    public OrderOrigin origin() {
        return placement.terms().origin();
    }

    public @Nullable SaleId saleId() {
        return placement.terms().saleId();
    }

    public int minimumBottles() {
        return placement.terms().minimumBottles();
    }

    public Checkout checkout() {
        return state.checkout;
    }

    /// Returns false for a new order that no `OrderBatch` has placed yet.
    public boolean isPlaced() {
        return state.conditions != null;
    }

    /// Call it only for an order that [#isPlaced].
    public Conditions conditions() {
        return Objects.requireNonNull(state.conditions);
    }

    public Instant placedAt() {
        return placement.at();
    }

    public Instant waitUntil() {
        return placement.waitUntil();
    }

    public @Nullable Duration unattendedPaymentWindow() {
        return placement.terms().unattendedPaymentWindow();
    }

    public Bill bill() {
        return state.bill;
    }

    public List<LineItem> lines() {
        return state.bill.lines();
    }

    public long total() {
        return state.bill.total();
    }

    public OrderStatus status() {
        return state.status;
    }

    public @Nullable CancelReason reason() {
        return state.reason;
    }

    public @Nullable Integer position() {
        return state.position;
    }

    public @Nullable Instant paymentDueAt() {
        return state.paymentDueAt;
    }

    public @Nullable Cancellation cancellation() {
        return state.cancellation;
    }

    public @Nullable Instant dueAt() {
        return state.dueAt;
    }

    public long sagaVersion() {
        return state.sagaVersion;
    }

    public long version() {
        return state.version;
    }

    public Instant updatedAt() {
        return state.updatedAt;
    }

    public @Nullable Fulfilment fulfilment() {
        return state.fulfilment;
    }

    public @Nullable OfflinePayment offlinePayment() {
        return state.offlinePayment;
    }

    /// Returns the hold that takes precedence. Others may remain when it ends.
    public @Nullable FulfilmentHold hold() {
        var inAnyStatus = holdInAnyStatus();
        if (inAnyStatus != null || !state.status.isPaid()) {
            return inAnyStatus;
        }
        if (state.inDoubt) {
            return FulfilmentHold.IN_DOUBT;
        }
        if (state.isShort && state.status.isInShop()) {
            return FulfilmentHold.SHORT;
        }
        if (state.heldForWithdrawal && state.status.isInShop()) {
            return FulfilmentHold.WITHDRAWAL;
        }
        return offline().moneyMissing() > 0 ? FulfilmentHold.UNPAID : null;
    }

    /// Like [#hold], but without the holds that apply only while the order is paid.
    public @Nullable FulfilmentHold holdInAnyStatus() {
        if (state.paymentHold != null) {
            return state.paymentHold;
        }
        if (state.heldForReview) {
            return FulfilmentHold.REVIEW;
        }
        return state.heldForBlockedMailbox ? FulfilmentHold.BLOCKED_MAILBOX : null;
    }

    /// Returns `TEST_PAYMENT`, `DISPUTE`, `CHARGEBACK` or null.
    public @Nullable FulfilmentHold paymentHold() {
        return state.paymentHold;
    }

    public boolean isHeldForReview() {
        return state.heldForReview;
    }

    public boolean isHeldForBlockedMailbox() {
        return state.heldForBlockedMailbox;
    }

    public boolean isHeldForWithdrawal() {
        return state.heldForWithdrawal;
    }

    public boolean isShort() {
        return state.isShort;
    }

    /// Returns whether fulfilment and refunds are blocked because the order's records may be
    /// inconsistent.
    public boolean isInDoubt() {
        return state.inDoubt;
    }

    /// Returns when the ballot winner was emailed; null before that, and for other orders.
    public @Nullable Instant notifiedAt() {
        return state.notifiedAt;
    }

    public @Nullable Instant deadlineCountsFrom() {
        return state.deadlineCountsFrom;
    }

    public @Nullable OrderId replaces() {
        return state.replaces;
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
    }
}
