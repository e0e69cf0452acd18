package com.winemall.order.orders.core;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.OrderRevision.Change;
import com.winemall.order.orders.core.billing.Bill;
import com.winemall.order.orders.core.billing.BillingBasis;
import com.winemall.order.orders.core.billing.LineItem;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Handover;
import com.winemall.order.orders.core.offlinepayments.OfflinePayment;
import com.winemall.order.orders.core.placement.Checkout;
import com.winemall.order.orders.core.placement.Conditions;
import com.winemall.order.orders.core.placement.OrderOrigin;
import com.winemall.order.orders.core.placement.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A customer's order. Only the transaction that has locked it changes it, through [LockedOrder].
/// It has the status and the bill. [Handover] has its way to the customer, and [OrderRevision] its
/// version.
public final class Order {

    private final Placement placement;
    private final OrderState state;
    private final OrderStatus statusBefore;
    private final OrderRevision revision;

    /// Restores an order as it was stored.
    ///
    /// @param state belongs to this order from now on
    public Order(Placement placement, OrderState state) {
        this.placement = placement;
        this.state = state;
        this.statusBefore = state.status;
        this.revision = new OrderRevision(state);
    }

    /// Creates the order of a checkout, which the customer or a member of staff has filled in.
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
        var order =
                pending(
                        new Placement(
                                id,
                                customer,
                                new Placement.Terms(origin, whenOutOfStock, null, null, 0),
                                now,
                                now.plus(times.waitMax())),
                        lines,
                        checkout,
                        times);
        order.state.fulfilment = fulfilment;
        return order;
    }

    /// Creates an order that a limited sale places for a customer.
    public static Order ofSale(
            OrderId id,
            CustomerId customer,
            List<LineItem> lines,
            Placement.Terms terms,
            OrderTimes times,
            Instant now) {
        var placement = new Placement(id, customer, terms, now, now.plus(times.waitMax()));
        return pending(placement, lines, Checkout.NONE, times);
    }

    /// Creates an order that sends units of another one again, at no charge.
    @Internal
    public static Order replacing(
            Order first,
            OrderId id,
            List<OrderLine> units,
            @Nullable Fulfilment destination,
            Staff by,
            OrderTimes times,
            Instant now) {
        var lines =
                units.stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), 0))
                        .toList();

        var order =
                placed(
                        id,
                        first.customerId(),
                        lines,
                        WhenOutOfStock.CANCEL,
                        new Checkout(null, null, null, null, by),
                        destination,
                        times,
                        now);
        order.state.replaces = first.id();
        return order;
    }

    /// Creates an order that has the wines, the prices, the terms and the money of a lapsed one.
    ///
    /// @param within the time to pay any rest
    @Internal
    public static Order reinstating(
            Order lapsed,
            OrderId id,
            @Nullable CouponCode coupon,
            Staff by,
            Duration within,
            OrderTimes times,
            Instant now) {
        var lines =
                lapsed.linesLeft().stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), it.unitPrice()))
                        .toList();
        var terms =
                new Placement.Terms(
                        OrderOrigin.STAFF,
                        WhenOutOfStock.CANCEL,
                        null,
                        within,
                        lapsed.bottlesToKeep());
        var agreed = lapsed.checkout();
        var order =
                pending(
                        new Placement(
                                id, lapsed.customerId(), terms, now, now.plus(times.waitMax())),
                        lines,
                        new Checkout(
                                coupon, agreed.termsVersion(), agreed.confirmedAge(), null, by),
                        times);
        order.state.fulfilment = lapsed.fulfilment();
        order.state.conditions = lapsed.conditions();
        order.state.offlinePayment =
                Objects.requireNonNull(lapsed.offlinePayment()).askedUntil(now);
        order.state.reinstates = lapsed.id();
        return order;
    }

    private static Order pending(
            Placement placement, List<LineItem> lines, Checkout checkout, OrderTimes times) {
        var state =
                new OrderState(
                        checkout, new Bill(lines, 0, 0, 0), OrderStatus.PENDING, 1, placement.at());
        state.dueAt = placement.at().plus(times.outcomeTimeout());
        return new Order(placement, state);
    }

    public Handover handover() {
        return new Handover(this, state);
    }

    @Internal
    public OrderRevision revision() {
        return revision;
    }

    /// Is called once, when the order is placed.
    @Internal
    public void agree(Conditions conditions) {
        state.conditions = conditions;
    }

    @Internal
    public void setDeliveryRate(DeliveryRate rate) {
        revision.edit().conditions = conditions().with(rate);
    }

    // The saga's outcomes.

    /// Records the version of the saga's outcome.
    void outcomeApplied(long outcomeVersion) {
        revision.edit(Change.INTERNAL).sagaVersion = outcomeVersion;
    }

    /// Returns when the winner of a ballot was mailed; null before that, and for other orders.
    public @Nullable Instant toldAt() {
        return state.toldAt;
    }

    @Internal
    public void setToldAt(Instant at) {
        revision.edit(Change.INTERNAL).toldAt = at;
    }

    @Internal
    public void setDueAt(@Nullable Instant next) {
        revision.edit(Change.INTERNAL).dueAt = next;
    }

    /// Is called when product-service has taken back all units that the order has given up.
    void countUnitsKept() {
        revision.edit(Change.INTERNAL).unitsKept =
                lines().stream()
                        .map(it -> it.writtenOff() + (state.status.isEnded() ? 0 : it.quantity()))
                        .toList();
    }

    void backorder(int place, Instant askAgainAt) {
        revision.edit().position = place;
        move(OrderStatus.BACKORDERED, askAgainAt);
    }

    /// Sets the prices once the stock is reserved. A backorder leaves its queue.
    void price(Bill priced) {
        revision.edit().position = null;
        setBill(priced);
    }

    void openForPayment(Instant deadline) {
        revision.edit().deadlineCountsFrom = revision.now();
        revision.edit().paymentDueAt = deadline;
        move(OrderStatus.NOTPAYED, deadline);
    }

    void requestCancellation(Cancellation wanted, Instant askAgainAt) {
        revision.edit().cancellation = wanted;
        move(state.status, askAgainAt);
    }

    /// Keeps the note and the message that staff wrote when they cancelled the order.
    void keepNotesOf(Cancellation why) {
        if (why.reason() == CancelReason.OPERATOR
                && (why.note() != null || why.message() != null)) {
            revision.edit().cancellation = why;
        }
    }

    /// @param askAgainAt null if the saga has ended
    @Internal
    public void end(CancelReason why, @Nullable Instant askAgainAt) {
        revision.edit().reason = why;
        revision.edit().position = null;
        move(OrderStatus.endedBy(why), askAgainAt);
    }

    // The payment.

    @Internal
    public void startPaying() {
        require(OrderStatus.NOTPAYED);
        revision.edit(Change.TRANSIENT).status = OrderStatus.PAYING;
        revision.edit(Change.TRANSIENT).dueAt = null;
    }

    @Internal
    public void authorize(Instant askAgainAt) {
        require(OrderStatus.PAYING);
        move(OrderStatus.PAYING, askAgainAt);
    }

    @Internal
    public void reopenForPayment() {
        require(OrderStatus.PAYING);
        move(OrderStatus.NOTPAYED, state.paymentDueAt);
    }

    @Internal
    public void markPaid(boolean byTestPayment) {
        require(OrderStatus.PAYING);
        revision.edit().hold = byTestPayment ? FulfilmentHold.TEST_PAYMENT : state.hold;
        move(OrderStatus.PREPARING, null);
    }

    /// Undoes [#markPaid], and all that staff have done since to prepare the order.
    @Internal
    public void reopen() {
        require(OrderStatus.PREPARING);
        var next = revision.edit();
        next.isReopened = true;
        next.hold = state.hold == FulfilmentHold.TEST_PAYMENT ? null : state.hold;
        next.packedAt = null;
        next.addressChangedAt = null;
        move(OrderStatus.NOTPAYED, state.paymentDueAt);
    }

    /// Returns whether the order was paid once, and staff have withdrawn that payment. Its stock
    /// stays committed whatever its status is, because the saga cannot take a commit back (ADR 98).
    public boolean isReopened() {
        return state.isReopened;
    }

    @Internal
    public void setCorrected(boolean isCorrected) {
        revision.edit(Change.INTERNAL).isCorrected = isCorrected;
    }

    /// Returns whether the books have taken the order's sale back until its missing money arrives.
    /// That happens to an order which cannot be reopened.
    public boolean isCorrected() {
        return state.isCorrected;
    }

    @Internal
    public void reinstateAs(OrderId successor) {
        revision.edit().reinstatedAs = successor;
    }

    /// Moves the payment deadline. It also moves while a payment is under way, so that the customer
    /// has the extra time if that payment fails.
    @Internal
    public void extend(Instant deadline) {
        revision.edit().paymentDueAt = deadline;
        move(state.status, state.status == OrderStatus.NOTPAYED ? deadline : state.dueAt);
    }

    /// Sets or clears the hold. An order that was paid with a test payment always keeps that hold.
    ///
    /// @param why null to clear the hold
    @Internal
    public void setHold(@Nullable FulfilmentHold why) {
        revision.edit().hold = state.hold == FulfilmentHold.TEST_PAYMENT ? state.hold : why;
    }

    @Internal
    public void setShort(boolean isShort) {
        revision.edit().isShort = isShort;
        wakeIfDecided();
    }

    public boolean isShort() {
        return state.isShort;
    }

    @Internal
    public void setInDoubt(boolean inDoubt) {
        revision.edit(Change.BY_AUDIT).inDoubt = inDoubt;
    }

    @Internal
    public void setBill(Bill next) {
        revision.edit().bill = next;
        wakeIfDecided();
    }

    @Internal
    public void setOfflinePayment(OfflinePayment next) {
        revision.edit().offlinePayment = next;
        wakeIfDecided();
    }

    /// Lets the timer start the payment as soon as the recorded money is enough, and end a reopened
    /// order as soon as its bottles are gone, whichever change has made it so.
    private void wakeIfDecided() {
        if (isCovered() || hasLostItsBottles()) {
            setDueAt(revision.now());
        }
    }

    @Internal
    public void setBasis(BillingBasis next) {
        revision.edit().basis = next;
    }

    @Internal
    public void keepForBox(long amount) {
        revision.edit().keptForBox = amount;
    }

    @Internal
    public void countDeadlineFrom(Instant time) {
        revision.edit(Change.INTERNAL).deadlineCountsFrom = time;
    }

    @Internal
    public void markRefunded() {
        revision.edit().refunded = true;
    }

    // The customer.

    void acceptTerms(String termsVersion) {
        var was = state.checkout;
        revision.edit(Change.INTERNAL).checkout =
                new Checkout(
                        was.couponCode(),
                        termsVersion,
                        was.confirmedAge(),
                        was.traceparent(),
                        was.placedBy());
    }

    @Internal
    public void confirmAge(int age) {
        var was = state.checkout;
        revision.edit(Change.INTERNAL).checkout =
                new Checkout(
                        was.couponCode(),
                        was.termsVersion(),
                        age,
                        was.traceparent(),
                        was.placedBy());
    }

    void erasePersonalData() {
        var was = state.cancellation;
        revision.edit(Change.INTERNAL).cancellation =
                was == null ? null : new Cancellation(was.reason(), null);
        revision.edit(Change.INTERNAL).fulfilment = null;
    }

    @Internal
    public void move(OrderStatus to, @Nullable Instant due) {
        var next = revision.edit();
        next.status = to;
        next.dueAt = due;
        wakeIfDecided();
    }

    private void require(OrderStatus expected) {
        if (state.status != expected) {
            throw new IllegalStateException(id() + " is " + state.status + ", not " + expected);
        }
    }

    /// Returns the status that the order had when it was loaded.
    public OrderStatus statusBefore() {
        return statusBefore;
    }

    /// Returns whether the saga refused the order, so that the customer was never asked to pay it.
    public boolean wasRefused() {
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
        return state.refunded || (state.status.hasLeft() && units() == 0);
    }

    /// Returns whether only staff can cancel the order. A customer cannot cancel a packed order,
    /// because staff have to unpack the parcel.
    public boolean needsStaffFor(Cancellation wanted) {
        return state.status == OrderStatus.PREPARING
                && state.packedAt != null
                && wanted.reason() == CancelReason.CUSTOMER_REQUEST;
    }

    /// Creates the cancellation that this caller requests: as the customer if the order is the
    /// caller's own, and otherwise as staff.
    ///
    /// @param note the reason in the caller's words
    /// @param message for the customer; ignored if that is the caller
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

    /// Returns whether units were taken out of the order that are not for sale again.
    public boolean hasWrittenOff() {
        return lines().stream().anyMatch(line -> line.writtenOff() > 0);
    }

    /// Returns the units that each line keeps out of the stock, with those that it has written off.
    /// This is null until product-service has settled a part of the order, and only falls.
    public @Nullable List<Integer> unitsKept() {
        return state.unitsKept;
    }

    /// Returns [#unitsKept()] of one of its lines.
    public @Nullable Integer unitsKept(LineItem line) {
        var kept = state.unitsKept;
        return kept == null ? null : kept.get(lines().indexOf(bill().lineOf(line.productId())));
    }

    /// Returns the item of an offer from whose allotment a line draws, or null for the shelf.
    public @Nullable SaleId itemOf(LineItem line) {
        return line.itemId() == null ? saleId() : line.itemId();
    }

    /// Returns the lines without those that were cancelled or refunded completely.
    public List<LineItem> linesLeft() {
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

    /// Returns the bottles below which the customer can only cancel the whole order. Bottles that
    /// the shop has taken out go on counting towards the minimum of its offer.
    public int bottlesToKeep() {
        var takenOut =
                Bottles.sum(
                        state.basis.lines(),
                        it -> bill().lineOf(it.productId()).withUnits(it.shopsFault()).bottles());
        return Math.clamp((long) minimumBottles() - takenOut.count(), 0, bottles().count());
    }

    public Checkout checkout() {
        return state.checkout;
    }

    /// Returns false for a new order that no [OrderBatch] has placed yet.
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

    public @Nullable Duration reservationWindow() {
        return placement.terms().reservationWindow();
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

    public boolean awaitsOfflinePayment() {
        return state.offlinePayment != null && awaitsPayment();
    }

    public boolean paysAtPickup() {
        return state.offlinePayment != null
                && state.offlinePayment.method() == PaymentMethod.AT_PICKUP;
    }

    /// Returns whether product-service has yet to confirm the deadline of an offline payment.
    public boolean awaitsLongerHold() {
        return state.offlinePayment != null
                && awaitsPayment()
                && state.offlinePayment
                        .keptUntil()
                        .isAfter(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Returns whether the order is NOTPAYED although staff have recorded enough money.
    public boolean isCovered() {
        return state.offlinePayment != null
                && state.status == OrderStatus.NOTPAYED
                && amountToCover() == 0;
    }

    /// Returns whether the till has sold the bottles of a reopened order.
    boolean hasLostItsBottles() {
        return state.isReopened && state.isShort && state.status == OrderStatus.NOTPAYED;
    }

    public long amountToCover() {
        return Math.max(0, total() - Objects.requireNonNull(state.offlinePayment).received());
    }

    /// Returns the recorded money beyond the order's payment, in minor units. It is negative if an
    /// entry that has paid the order was withdrawn, and 0 while the money may still become its
    /// payment.
    public long moneyBalance() {
        var offline = state.offlinePayment;
        return offline == null
                        || state.status.isUndecided()
                        || (awaitsPayment() && offline.used() == 0)
                ? 0
                : offline.received() - offline.used();
    }

    /// Returns what the customer still has to pay at pick-up or by transfer, in minor units.
    public long moneyMissing() {
        return state.offlinePayment != null && state.status == OrderStatus.NOTPAYED
                ? amountToCover()
                : Math.max(0, -moneyBalance());
    }

    /// Returns the money that came too late or was too much, in minor units. Staff have to give it
    /// back.
    public long surplus() {
        return Math.max(0, moneyBalance());
    }

    public @Nullable FulfilmentHold hold() {
        if (state.hold != null || !state.status.isPaid()) {
            return state.hold;
        }
        if (state.inDoubt) {
            return FulfilmentHold.IN_DOUBT;
        }
        if (state.isShort && state.status.isInShop()) {
            return FulfilmentHold.SHORT;
        }
        return moneyMissing() > 0 ? FulfilmentHold.UNPAID : null;
    }

    /// Returns the hold that the order has apart from any doubt, and from missing bottles or money.
    public @Nullable FulfilmentHold storedHold() {
        return state.hold;
    }

    /// Returns whether neither bottles nor money may leave the shop for this order, because its
    /// records may be wrong.
    public boolean isInDoubt() {
        return state.inDoubt;
    }

    public BillingBasis basis() {
        return state.basis;
    }

    /// Returns what this cancelled order pays for the delivery of the rest of its box, in minor
    /// units.
    public long keptForBox() {
        return state.keptForBox;
    }

    /// Returns the units that were paid for, or nothing if none of them were refunded.
    public List<LineItem> linesBought() {
        return state.basis.hasRefundedUnits()
                ? lines().stream()
                        .map(it -> it.withUnits(state.basis.lineOf(it.productId()).bought()))
                        .filter(it -> it.quantity() > 0)
                        .toList()
                : List.of();
    }

    public @Nullable Instant deadlineCountsFrom() {
        return state.deadlineCountsFrom;
    }

    public @Nullable OrderId replaces() {
        return state.replaces;
    }

    public @Nullable OrderId reinstates() {
        return state.reinstates;
    }

    public @Nullable OrderId reinstatedAs() {
        return state.reinstatedAs;
    }

    /// A member of staff, with the name at that time.
    public record Staff(CustomerId id, String name) {}

    /// @param note only staff read it
    /// @param message what staff wrote for the customer
    public record Cancellation(
            CancelReason reason, @Nullable String note, @Nullable String message) {

        public Cancellation(CancelReason reason, @Nullable String note) {
            this(reason, note, null);
        }
    }
}
