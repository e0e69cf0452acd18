package com.winemall.order.orders.core;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.Parcel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A customer's order. Only the transaction that has locked it changes it, through [LockedOrder].
public final class Order {

    private static final int LOST_VERSIONS_MAX = 1_000;

    private final Placement placement;
    private final OrderState state;
    private final OrderStatus statusBefore;
    private boolean changed;
    private boolean visiblyChanged;

    /// Restores an order as it was stored.
    ///
    /// @param state belongs to this order from now on
    public Order(Placement placement, OrderState state) {
        this.placement = placement;
        this.state = state;
        this.statusBefore = state.status;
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
                                new Terms(origin, whenOutOfStock, null, null),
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
            LineItem line,
            Terms terms,
            OrderTimes times,
            Instant now) {
        var placement = new Placement(id, customer, terms, now, now.plus(times.waitMax()));
        return pending(placement, List.of(line), Checkout.NONE, times);
    }

    /// Creates an order that sends units of another one again, at no charge.
    static Order replacing(
            Order first,
            OrderId id,
            List<OrderLine> units,
            Staff by,
            OrderTimes times,
            Instant now) {
        var lines =
                units.stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), 0))
                        .toList();
        var pickup = first.pickup();
        var order =
                placed(
                        id,
                        first.customerId(),
                        lines,
                        WhenOutOfStock.CANCEL,
                        new Checkout(null, null, null, by),
                        pickup == null ? first.fulfilment() : Fulfilment.pickup(pickup.storeId()),
                        times,
                        now);
        order.state.replaces = first.id();
        return order;
    }

    private static Order pending(
            Placement placement, List<LineItem> lines, Checkout checkout, OrderTimes times) {
        var state =
                new OrderState(
                        checkout, new Bill(lines, 0, 0, 0), OrderStatus.PENDING, 1, placement.at);
        state.dueAt = placement.at.plus(times.outcomeTimeout());
        return new Order(placement, state);
    }

    /// Is called once, when the order is placed.
    void agree(Conditions conditions) {
        state.conditions = conditions;
    }

    // The saga's outcomes.

    /// Records the version of the saga's outcome. The customer does not see it, so the order's own
    /// version stays.
    void outcomeApplied(long outcomeVersion) {
        state.sagaVersion = outcomeVersion;
        changed = true;
    }

    /// The customer does not see the due time, so the order's version stays.
    void setDueAt(@Nullable Instant next) {
        state.dueAt = next;
        changed = true;
    }

    /// Is called when product-service has taken back all units that the order has given up. The
    /// customer does not see this, so the order's version stays.
    void countUnitsKept() {
        int writtenOff = lines().stream().mapToInt(LineItem::writtenOff).sum();
        state.unitsKept = writtenOff + (state.status.isEnded() ? 0 : units());
        changed = true;
    }

    void queue(int place, Instant askAgainAt, Instant now) {
        state.position = place;
        move(OrderStatus.RESERVED, askAgainAt, now);
    }

    /// Sets the prices once the stock is reserved. If the order was queued, it leaves the queue.
    void price(Bill priced, Instant now) {
        state.position = null;
        setBill(priced, now);
    }

    /// Is called after [#price], which has already raised the version for this change.
    void openForPayment(Instant deadline, Instant now) {
        state.deadlineCountsFrom = now;
        state.status = OrderStatus.NOTPAYED;
        state.paymentDueAt = deadline;
        state.dueAt = deadline;
    }

    void requestCancellation(Cancellation wanted, Instant askAgainAt, Instant now) {
        state.cancellation = wanted;
        move(state.status, askAgainAt, now);
    }

    /// Keeps the note and the message that staff wrote when they cancelled the order. It is called
    /// after [#end], which has already raised the version.
    void keepWordsOf(Cancellation why) {
        if (why.reason() == CancelReason.OPERATOR
                && (why.note() != null || why.message() != null)) {
            state.cancellation = why;
        }
    }

    /// @param askAgainAt null if the saga has ended
    void end(CancelReason why, @Nullable Instant askAgainAt, Instant now) {
        state.reason = why;
        state.position = null;
        move(OrderStatus.endedBy(why), askAgainAt, now);
    }

    // The payment.

    /// Sets the order to PAYING. Other instances and open pages are not notified, because the
    /// provider's answer changes the order again within moments.
    void startPaying(Instant now) {
        require(OrderStatus.NOTPAYED);
        state.status = OrderStatus.PAYING;
        state.dueAt = null;
        state.version++;
        state.updatedAt = now;
        changed = true;
    }

    void authorize(Instant askAgainAt, Instant now) {
        require(OrderStatus.PAYING);
        move(OrderStatus.PAYING, askAgainAt, now);
    }

    void reopenForPayment(Instant now) {
        require(OrderStatus.PAYING);
        move(OrderStatus.NOTPAYED, state.paymentDueAt, now);
    }

    void markPaid(boolean byTestPayment, Instant now) {
        require(OrderStatus.PAYING);
        state.hold = byTestPayment ? FulfilmentHold.TEST_PAYMENT : state.hold;
        move(OrderStatus.PREPARING, null, now);
    }

    /// Moves the payment deadline. It also moves while a payment is under way, so that the customer
    /// has the extra time if that payment fails.
    void extend(Instant deadline, Instant now) {
        state.paymentDueAt = deadline;
        move(state.status, state.status == OrderStatus.NOTPAYED ? deadline : state.dueAt, now);
    }

    /// Sets or clears the hold. An order that was paid with a test payment always keeps that hold.
    ///
    /// @param why null to clear the hold
    void setHold(@Nullable FulfilmentHold why, Instant now) {
        state.hold = state.hold == FulfilmentHold.TEST_PAYMENT ? state.hold : why;
        nextVersion(now);
    }

    /// The time of the last change stays, because the audit skips an order that has just changed.
    void setInDoubt(boolean inDoubt) {
        state.inDoubt = inDoubt;
        nextVersion(state.updatedAt);
    }

    /// Raises the version above all that a lost transaction may have published.
    void skipLostVersions(Instant now) {
        state.version += LOST_VERSIONS_MAX;
        nextVersion(now);
    }

    void setBill(Bill next, Instant now) {
        state.bill = next;
        nextVersion(now);
    }

    /// Does not raise the version, because the caller also changes the bill, which raises it.
    void setThresholds(Thresholds next) {
        state.thresholds = next;
    }

    /// The customer does not see this time, so the order's version stays.
    void countDeadlineFrom(Instant time) {
        state.deadlineCountsFrom = time;
        changed = true;
    }

    // Delivery and pick-up.

    void setBox(OrderId first, Instant now) {
        state.boxId = first;
        nextVersion(now);
    }

    /// An order that was added to a box leaves it.
    void choose(Fulfilment wanted, long deliveryCost, Instant now) {
        state.boxId = null;
        state.fulfilment = wanted;
        setBill(state.bill.withDeliveryCost(deliveryCost), now);
    }

    void changeAddress(Fulfilment wanted, Instant now) {
        state.fulfilment = wanted;
        state.addressChangedAt =
                state.status == OrderStatus.PREPARING ? now : state.addressChangedAt;
        nextVersion(now);
    }

    void setPacked(boolean isPacked, Instant now) {
        state.packedAt = isPacked ? now : null;
        nextVersion(now);
    }

    /// Notes that a slip or a box from before now has too many units. That also holds for an order
    /// on its way, in case its shipment is withdrawn. Does not raise the version, because the
    /// caller also changes the bill.
    void markContentsChanged(Instant now) {
        if (state.status.isInShop() || state.status == OrderStatus.SHIPPING) {
            state.contentsChangedAt = now;
        }
        if (state.status.isInShop()) {
            state.packedAt = null;
        }
    }

    void markContentsChecked(Instant now) {
        state.contentsChangedAt = null;
        nextVersion(now);
    }

    /// Does not raise the version, because the caller also changes the bill, which raises it.
    void markRefunded() {
        state.refunded = true;
    }

    void ship(Shipment by, Instant now) {
        withdrawNumbersExcept(by.trackingNumbers());
        state.shipment = by;
        move(OrderStatus.SHIPPING, null, now);
    }

    void withdrawShipment(Instant now) {
        withdrawNumbersExcept(List.of());
        state.shipment = null;
        state.packedAt = state.contentsChangedAt == null ? state.packedAt : null;
        move(OrderStatus.PREPARING, null, now);
    }

    private void withdrawNumbersExcept(List<String> kept) {
        var present = state.shipment == null ? List.<String>of() : state.shipment.trackingNumbers();
        state.withdrawnNumbers =
                Stream.concat(state.withdrawnNumbers.stream(), present.stream())
                        .filter(it -> !kept.contains(it))
                        .distinct()
                        .toList();
    }

    void withdrawDelivery(Instant now) {
        state.receivedAt = null;
        move(OrderStatus.SHIPPING, null, now);
    }

    void withdrawReadiness(Instant now) {
        state.pickup = null;
        move(OrderStatus.PREPARING, null, now);
    }

    void deliver(Instant now) {
        state.receivedAt = now;
        move(OrderStatus.DELIVERED, null, now);
    }

    void makeReady(Pickup waiting, Instant now) {
        state.pickup = waiting;
        move(OrderStatus.READY, waiting.collectBy(), now);
    }

    /// The customer does not see the count of wrong codes, so the order's version stays.
    void setPickup(Pickup next) {
        state.pickup = next;
        changed = true;
    }

    void collect(Pickup ended, Instant now) {
        state.pickup = ended;
        state.receivedAt = now;
        move(OrderStatus.COLLECTED, null, now);
    }

    /// The order's version stays, because open pages need not be notified of this.
    void acceptTerms(String termsVersion) {
        var was = state.checkout;
        state.checkout =
                new Checkout(was.couponCode(), termsVersion, was.traceparent(), was.placedBy());
        changed = true;
    }

    /// The order's version stays, because a former customer has no open page to notify.
    void erasePersonalData() {
        var was = state.cancellation;
        state.cancellation = was == null ? null : new Cancellation(was.reason(), null);
        state.fulfilment = null;
        changed = true;
    }

    private void move(OrderStatus to, @Nullable Instant due, Instant now) {
        state.status = to;
        state.dueAt = due;
        nextVersion(now);
    }

    /// Waiting requests and open pages are notified of each version.
    void nextVersion(Instant now) {
        state.version++;
        state.updatedAt = now;
        changed = true;
        visiblyChanged = true;
    }

    private void require(OrderStatus expected) {
        if (state.status != expected) {
            throw new IllegalStateException(id() + " is " + state.status + ", not " + expected);
        }
    }

    boolean isChanged() {
        return changed;
    }

    boolean isVisiblyChanged() {
        return visiblyChanged;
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
    boolean isOverdue(Instant now) {
        return awaitsPayment() && !now.isBefore(Objects.requireNonNull(state.paymentDueAt));
    }

    /// Whether it has left the shop, and all its bottles or all its money were refunded since.
    public boolean isRefunded() {
        return state.refunded || (state.status.hasLeft() && units() == 0);
    }

    /// Returns whether only staff can cancel the order. A customer cannot cancel a packed order,
    /// because staff have to unpack the parcel.
    boolean needsStaffFor(Cancellation wanted) {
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
        return Bottles.sum(lines(), LineItem::bottles);
    }

    /// Returns the units of all lines, in which a case counts once.
    public int units() {
        return lines().stream().mapToInt(LineItem::quantity).reduce(0, Math::addExact);
    }

    /// Returns whether units were taken out of the order that are not for sale again.
    public boolean hasWrittenOff() {
        return lines().stream().anyMatch(line -> line.writtenOff() > 0);
    }

    /// Returns the units that the order keeps out of the stock, with those that it has written off.
    /// This is null until product-service has settled a part of the order, and only falls.
    public @Nullable Integer unitsKept() {
        return state.unitsKept;
    }

    /// Returns the lines without those that were cancelled or refunded completely.
    public List<LineItem> linesLeft() {
        return lines().stream().filter(line -> line.quantity() > 0).toList();
    }

    public OrderId id() {
        return placement.id;
    }

    public CustomerId customerId() {
        return placement.customerId;
    }

    public WhenOutOfStock whenOutOfStock() {
        return placement.terms.whenOutOfStock;
    }

    public OrderOrigin origin() {
        return placement.terms.origin;
    }

    public @Nullable SaleId eventId() {
        return placement.terms.eventId;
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
        return placement.at;
    }

    public Instant waitUntil() {
        return placement.waitUntil;
    }

    public @Nullable Duration reservationWindow() {
        return placement.terms.reservationWindow;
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

    public @Nullable Shipment shipment() {
        return state.shipment;
    }

    boolean goesToCountryOf(Fulfilment other) {
        var own = state.fulfilment == null ? null : state.fulfilment.address();
        return own != null
                && other.address() != null
                && own.country().equals(other.address().country());
    }

    /// Returns the order with which this order's box began, or null if it travels alone.
    public @Nullable OrderId boxId() {
        return state.boxId;
    }

    /// Returns whether the other order is in the same parcel as this one, or is to go into it. An
    /// order that is on hold stays out, unless it is packed already.
    public boolean travelsWith(Order other) {
        return state.boxId != null
                && state.boxId.equals(other.boxId())
                && state.status == other.status()
                && Objects.equals(state.fulfilment, other.fulfilment())
                && Objects.equals(state.shipment, other.shipment())
                && !isLeftOutOfBox()
                && !other.isLeftOutOfBox();
    }

    private boolean isLeftOutOfBox() {
        return state.status == OrderStatus.PREPARING
                && state.hold != null
                && state.packedAt == null;
    }

    /// Returns whether the order was added to the box of another one, and therefore has no delivery
    /// cost.
    public boolean isAddedToBox() {
        return state.boxId != null && !state.boxId.equals(id());
    }

    /// The tracking numbers that were withdrawn, or replaced by a correction.
    public List<String> withdrawnNumbers() {
        return state.withdrawnNumbers;
    }

    public @Nullable Pickup pickup() {
        return state.pickup;
    }

    public @Nullable Instant receivedAt() {
        return state.receivedAt;
    }

    public @Nullable FulfilmentHold hold() {
        return state.hold == null && state.inDoubt && state.status.isPaid()
                ? FulfilmentHold.IN_DOUBT
                : state.hold;
    }

    /// Returns the hold that the order has apart from any doubt.
    public @Nullable FulfilmentHold storedHold() {
        return state.hold;
    }

    /// Returns whether neither bottles nor money may leave the shop for this order, because its
    /// records may be wrong.
    public boolean isInDoubt() {
        return state.inDoubt;
    }

    public @Nullable Instant addressChangedAt() {
        return state.addressChangedAt;
    }

    public @Nullable Instant packedAt() {
        return state.packedAt;
    }

    public @Nullable Instant contentsChangedAt() {
        return state.contentsChangedAt;
    }

    public Thresholds thresholds() {
        return state.thresholds;
    }

    public @Nullable Instant deadlineCountsFrom() {
        return state.deadlineCountsFrom;
    }

    public @Nullable OrderId replaces() {
        return state.replaces;
    }

    /// The part of an order that never changes.
    ///
    /// @param waitUntil when the order leaves the queue for stock at the latest
    public record Placement(
            OrderId id, CustomerId customerId, Terms terms, Instant at, Instant waitUntil) {}

    /// Where an order comes from, and how it gets its stock.
    ///
    /// @param eventId the sale from whose allotment the order draws; absent if it draws from the
    ///   stock
    /// @param reservationWindow the time to pay if the customer may be away; absent for the shop's
    ///   default
    public record Terms(
            OrderOrigin origin,
            WhenOutOfStock whenOutOfStock,
            @Nullable SaleId eventId,
            @Nullable Duration reservationWindow) {}

    /// @param termsVersion of the merchant's terms that the customer was shown
    /// @param traceparent of the sampled trace in which the order was placed
    /// @param placedBy absent unless staff placed it at the customer's request
    public record Checkout(
            @Nullable CouponCode couponCode,
            @Nullable String termsVersion,
            @Nullable String traceparent,
            @Nullable Staff placedBy) {

        public static final Checkout NONE = new Checkout(null, null, null, null);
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

    /// @param parcels at least one
    public record Shipment(String carrier, List<Parcel> parcels) {

        public Shipment {
            parcels = List.copyOf(parcels);
        }

        /// One parcel without a link.
        public Shipment(String carrier, String trackingNumber) {
            this(carrier, List.of(new Parcel(trackingNumber, null)));
        }

        /// Returns the tracking number of the first parcel.
        public String trackingNumber() {
            return parcels.getFirst().trackingNumber();
        }

        public List<String> trackingNumbers() {
            return parcels.stream().map(Parcel::trackingNumber).toList();
        }

        /// Returns whether this shipment has the same carrier as the other one, and all of its
        /// tracking numbers. What the customer was told about the other shipment is then still
        /// true.
        public boolean includes(Shipment other) {
            return carrier.equals(other.carrier)
                    && trackingNumbers().containsAll(other.trackingNumbers());
        }
    }
}
