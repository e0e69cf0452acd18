package com.winemall.order.orders.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponCode;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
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

    private final Placement placement;
    private Bill bill;
    private OrderStatus status;
    private @Nullable CancelReason reason;
    private @Nullable Integer position;
    private @Nullable Instant paymentDueAt;
    private @Nullable Cancellation cancellation;
    private @Nullable Instant dueAt;
    private long sagaVersion;
    private long version;
    private Instant updatedAt;
    private @Nullable Fulfilment fulfilment;
    private @Nullable Shipment shipment;
    private List<String> withdrawnNumbers = List.of();
    private @Nullable Pickup pickup;
    private @Nullable Instant receivedAt;
    private @Nullable FulfilmentHold hold;
    private @Nullable Instant addressChangedAt;
    private @Nullable Instant packedAt;
    private boolean refunded;

    private final OrderStatus statusBefore;
    private boolean changed;
    private boolean visiblyChanged;

    /// An order as it was stored.
    public Order(Placement placement, Bill bill, Progress progress, Handover handover) {
        this(placement, bill, progress.status, progress.version, progress.updatedAt);
        reason = progress.reason;
        position = progress.position;
        paymentDueAt = progress.paymentDueAt;
        cancellation = progress.cancellation;
        dueAt = progress.dueAt;
        sagaVersion = progress.sagaVersion;
        fulfilment = handover.fulfilment;
        shipment = handover.shipment;
        withdrawnNumbers = handover.withdrawnNumbers;
        pickup = handover.pickup;
        receivedAt = handover.receivedAt;
        hold = handover.hold;
        addressChangedAt = handover.addressChangedAt;
        packedAt = handover.packedAt;
        refunded = handover.refunded;
    }

    private Order(
            Placement placement, Bill bill, OrderStatus status, long version, Instant updatedAt) {
        this.placement = placement;
        this.bill = bill;
        this.status = status;
        this.statusBefore = status;
        this.version = version;
        this.updatedAt = updatedAt;
    }

    /// This order as it would be read after it was stored, without the marks of its changes.
    public Order asStored() {
        return new Order(
                placement,
                bill,
                new Progress(
                        status,
                        reason,
                        position,
                        paymentDueAt,
                        cancellation,
                        dueAt,
                        sagaVersion,
                        version,
                        updatedAt),
                new Handover(
                        fulfilment,
                        shipment,
                        withdrawnNumbers,
                        pickup,
                        receivedAt,
                        hold,
                        addressChangedAt,
                        packedAt,
                        refunded));
    }

    /// A new order, of a customer's checkout.
    public static Order placed(
            OrderId id,
            CustomerId customer,
            List<LineItem> lines,
            WhenOutOfStock whenOutOfStock,
            Checkout checkout,
            @Nullable Fulfilment fulfilment,
            OrderTimes times,
            Instant now) {
        var waitUntil = now.plus(times.waitMax());
        var order =
                pending(
                        new Placement(
                                id, customer, whenOutOfStock, null, checkout, now, waitUntil, null),
                        lines,
                        times);
        order.fulfilment = fulfilment;
        return order;
    }

    /// A new order, of an admission to a sale event.
    public static Order admitted(
            OrderId id,
            CustomerId customer,
            LineItem line,
            WhenOutOfStock whenOutOfStock,
            EventId event,
            OrderTimes times,
            Instant now) {
        var waitUntil = now.plus(times.waitMax());
        return pending(
                new Placement(
                        id, customer, whenOutOfStock, event, Checkout.NONE, now, waitUntil, null),
                List.of(line),
                times);
    }

    /// This new order with its sale event's time to pay, which applies if it [#isPlacedLater].
    ///
    /// @param window null for the shop's
    public Order payableWithin(@Nullable Duration window) {
        var order =
                new Order(
                        new Placement(
                                id(),
                                customerId(),
                                whenOutOfStock(),
                                eventId(),
                                checkout(),
                                placedAt(),
                                waitUntil(),
                                window),
                        bill,
                        status,
                        version,
                        updatedAt);
        order.dueAt = dueAt;
        order.fulfilment = fulfilment;
        return order;
    }

    private static Order pending(Placement placement, List<LineItem> lines, OrderTimes times) {
        var order =
                new Order(
                        placement, new Bill(lines, 0, 0, 0), OrderStatus.PENDING, 1, placement.at);
        order.dueAt = placement.at.plus(times.outcomeTimeout());
        return order;
    }

    // The saga's outcomes.

    /// The customer does not see this, so the version stays.
    void outcomeApplied(long outcomeVersion) {
        sagaVersion = outcomeVersion;
        changed = true;
    }

    /// The customer does not see this, so the version stays.
    void setDueAt(@Nullable Instant next) {
        dueAt = next;
        changed = true;
    }

    void queue(int place, Instant askAgainAt, Instant now) {
        position = place;
        move(OrderStatus.RESERVED, askAgainAt, now);
    }

    /// The stock is reserved, which ends a wait in the queue.
    void price(Bill priced, Instant now) {
        position = null;
        setBill(priced, now);
    }

    /// Part of the change that [#price] has begun.
    void openForPayment(Instant deadline) {
        status = OrderStatus.NOTPAYED;
        paymentDueAt = deadline;
        dueAt = deadline;
    }

    void requestCancellation(Cancellation wanted, Instant askAgainAt, Instant now) {
        cancellation = wanted;
        move(status, askAgainAt, now);
    }

    /// Part of the change that ends the order.
    void keepWordsOf(Cancellation why) {
        if (why.reason() == CancelReason.OPERATOR
                && (why.note() != null || why.message() != null)) {
            cancellation = why;
        }
    }

    /// @param askAgainAt null if the saga has ended
    void end(CancelReason why, @Nullable Instant askAgainAt, Instant now) {
        reason = why;
        position = null;
        move(OrderStatus.endedBy(why), askAgainAt, now);
    }

    // The payment.

    /// Other instances and pages are not told: the provider's answer follows within moments.
    void startPaying(Instant now) {
        require(OrderStatus.NOTPAYED);
        status = OrderStatus.PAYING;
        dueAt = null;
        version++;
        updatedAt = now;
        changed = true;
    }

    void authorize(Instant askAgainAt, Instant now) {
        require(OrderStatus.PAYING);
        move(OrderStatus.PAYING, askAgainAt, now);
    }

    void reopenForPayment(Instant now) {
        require(OrderStatus.PAYING);
        move(OrderStatus.NOTPAYED, paymentDueAt, now);
    }

    void markPaid(boolean byTestPayment, Instant now) {
        require(OrderStatus.PAYING);
        hold = byTestPayment ? FulfilmentHold.TEST_PAYMENT : hold;
        move(OrderStatus.PREPARING, null, now);
    }

    /// Also applies to a payment in progress, in case it fails.
    void extend(Instant deadline, Instant now) {
        paymentDueAt = deadline;
        move(status, status == OrderStatus.NOTPAYED ? deadline : dueAt, now);
    }

    /// A test order stays on hold.
    ///
    /// @param why null if no dispute is open or lost
    void setHold(@Nullable FulfilmentHold why, Instant now) {
        hold = hold == FulfilmentHold.TEST_PAYMENT ? hold : why;
        nextVersion(now);
    }

    void setBill(Bill next, Instant now) {
        bill = next;
        nextVersion(now);
    }

    // The way to the customer.

    void choose(Fulfilment wanted, long deliveryCost, Instant now) {
        fulfilment = wanted;
        setBill(new Bill(bill.lines(), bill.subtotal(), bill.discount(), deliveryCost), now);
    }

    void changeAddress(Fulfilment wanted, Instant now) {
        fulfilment = wanted;
        addressChangedAt = status == OrderStatus.PREPARING ? now : addressChangedAt;
        nextVersion(now);
    }

    void setPacked(boolean isPacked, Instant now) {
        packedAt = isPacked ? now : null;
        nextVersion(now);
    }

    /// Part of the change of its bill.
    void markRefunded() {
        refunded = true;
    }

    void ship(Shipment by, Instant now) {
        shipment = by;
        move(OrderStatus.SHIPPING, null, now);
    }

    void withdrawShipment(Instant now) {
        var numbers = Objects.requireNonNull(shipment).trackingNumbers();
        withdrawnNumbers =
                Stream.concat(withdrawnNumbers.stream(), numbers.stream()).distinct().toList();
        shipment = null;
        move(OrderStatus.PREPARING, null, now);
    }

    void deliver(Instant now) {
        receivedAt = now;
        move(OrderStatus.DELIVERED, null, now);
    }

    void makeReady(Pickup waiting, Instant now) {
        pickup = waiting;
        move(OrderStatus.READY, waiting.collectBy(), now);
    }

    /// The customer does not see this, so the version stays.
    void setPickup(Pickup next) {
        pickup = next;
        changed = true;
    }

    void collect(Pickup ended, Instant now) {
        pickup = ended;
        receivedAt = now;
        move(OrderStatus.COLLECTED, null, now);
    }

    private void move(OrderStatus to, @Nullable Instant due, Instant now) {
        status = to;
        dueAt = due;
        nextVersion(now);
    }

    /// Waiting requests and open pages are notified of each version.
    void nextVersion(Instant now) {
        version++;
        updatedAt = now;
        changed = true;
        visiblyChanged = true;
    }

    private void require(OrderStatus expected) {
        if (status != expected) {
            throw new IllegalStateException(id() + " is " + status + ", not " + expected);
        }
    }

    boolean isChanged() {
        return changed;
    }

    boolean isVisiblyChanged() {
        return visiblyChanged;
    }

    /// When it was loaded.
    public OrderStatus statusBefore() {
        return statusBefore;
    }

    /// Whether the customer may be away: the order is placed when a wait in the queue of a sale
    /// event is over, when a wish is granted, or by staff.
    boolean isPlacedLater() {
        return checkout().placedBy() != null
                || isGrantedWish()
                || (eventId() != null && whenOutOfStock() == WhenOutOfStock.RESERVE);
    }

    /// Whether this order grants a wish, and the saga is still deciding. Only such an order has a
    /// price before.
    public boolean isGrantedWish() {
        return paymentDueAt == null
                && cancellation == null
                && lines().stream().anyMatch(line -> line.unitPrice() > 0);
    }

    public boolean awaitsPayment() {
        return status == OrderStatus.NOTPAYED || status == OrderStatus.PAYING;
    }

    /// Whether it awaits a payment, and the deadline has passed.
    boolean isOverdue(Instant now) {
        return awaitsPayment() && !now.isBefore(Objects.requireNonNull(paymentDueAt));
    }

    /// Whether it has left the shop, and all its bottles or all its money were refunded since.
    public boolean isRefunded() {
        return refunded || (status.hasLeft() && units() == 0);
    }

    /// Once it is packed, only staff cancel it: they have to take it out of the parcel.
    boolean needsStaffFor(Cancellation wanted) {
        return status == OrderStatus.PREPARING
                && packedAt != null
                && wanted.reason() == CancelReason.CUSTOMER_REQUEST;
    }

    /// What this caller asks for by cancelling the order.
    ///
    /// @param note the reason in the caller's words
    /// @param message for the customer; ignored if that is the caller
    public Cancellation cancellationBy(
            CustomerId caller, @Nullable String note, @Nullable String message) {
        return customerId().equals(caller)
                ? new Cancellation(CancelReason.CUSTOMER_REQUEST, note)
                : new Cancellation(CancelReason.OPERATOR, note, message);
    }

    public int units() {
        return lines().stream().mapToInt(LineItem::quantity).reduce(0, Math::addExact);
    }

    /// Without those that were cancelled or refunded.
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
        return placement.whenOutOfStock;
    }

    public @Nullable EventId eventId() {
        return placement.eventId;
    }

    public Checkout checkout() {
        return placement.checkout;
    }

    public Instant placedAt() {
        return placement.at;
    }

    public Instant waitUntil() {
        return placement.waitUntil;
    }

    public @Nullable Duration reservationWindow() {
        return placement.reservationWindow;
    }

    public Bill bill() {
        return bill;
    }

    public List<LineItem> lines() {
        return bill.lines();
    }

    public long total() {
        return bill.total();
    }

    public OrderStatus status() {
        return status;
    }

    public @Nullable CancelReason reason() {
        return reason;
    }

    public @Nullable Integer position() {
        return position;
    }

    public @Nullable Instant paymentDueAt() {
        return paymentDueAt;
    }

    public @Nullable Cancellation cancellation() {
        return cancellation;
    }

    public @Nullable Instant dueAt() {
        return dueAt;
    }

    public long sagaVersion() {
        return sagaVersion;
    }

    public long version() {
        return version;
    }

    public Instant updatedAt() {
        return updatedAt;
    }

    public @Nullable Fulfilment fulfilment() {
        return fulfilment;
    }

    public @Nullable Shipment shipment() {
        return shipment;
    }

    /// The tracking numbers of all shipments that were withdrawn.
    public List<String> withdrawnNumbers() {
        return withdrawnNumbers;
    }

    public @Nullable Pickup pickup() {
        return pickup;
    }

    public @Nullable Instant receivedAt() {
        return receivedAt;
    }

    public @Nullable FulfilmentHold hold() {
        return hold;
    }

    public @Nullable Instant addressChangedAt() {
        return addressChangedAt;
    }

    public @Nullable Instant packedAt() {
        return packedAt;
    }

    /// What never changes.
    ///
    /// @param waitUntil when the order leaves the queue for stock at the latest
    /// @param reservationWindow time to pay if the customer may be away; absent for the shop's
    public record Placement(
            OrderId id,
            CustomerId customerId,
            WhenOutOfStock whenOutOfStock,
            @Nullable EventId eventId,
            Checkout checkout,
            Instant at,
            Instant waitUntil,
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

    /// @param position in the queue for stock, from 1
    /// @param cancellation requested while the saga was deciding, or with the words of staff
    /// @param dueAt when [LockedOrder#handleDue] is next; kept by an ended order until the saga has
    ///   ended, too
    /// @param sagaVersion of the last outcome applied
    /// @param version grows with every change that the customer sees
    public record Progress(
            OrderStatus status,
            @Nullable CancelReason reason,
            @Nullable Integer position,
            @Nullable Instant paymentDueAt,
            @Nullable Cancellation cancellation,
            @Nullable Instant dueAt,
            long sagaVersion,
            long version,
            Instant updatedAt) {}

    /// @param fulfilment absent if staff may hand the order over or ship it
    /// @param pickup absent until it was ready in a store
    /// @param receivedAt when it was delivered or collected
    /// @param hold absent if nothing keeps it from being sent
    /// @param addressChangedAt absent if it has the address with which it was paid
    /// @param packedAt from then on its address is final
    /// @param refunded whether all its money was refunded after it had left the shop
    public record Handover(
            @Nullable Fulfilment fulfilment,
            @Nullable Shipment shipment,
            List<String> withdrawnNumbers,
            @Nullable Pickup pickup,
            @Nullable Instant receivedAt,
            @Nullable FulfilmentHold hold,
            @Nullable Instant addressChangedAt,
            @Nullable Instant packedAt,
            boolean refunded) {}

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

        /// Of the first parcel.
        public String trackingNumber() {
            return parcels.getFirst().trackingNumber();
        }

        public List<String> trackingNumbers() {
            return parcels.stream().map(Parcel::trackingNumber).toList();
        }

        /// Whether all that the customer was told of the other one is true of this one.
        public boolean includes(Shipment other) {
            return carrier.equals(other.carrier)
                    && trackingNumbers().containsAll(other.trackingNumbers());
        }
    }
}
