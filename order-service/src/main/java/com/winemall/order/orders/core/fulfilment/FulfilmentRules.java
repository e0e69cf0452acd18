package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.DeliveryWithdrawn;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.ReadinessWithdrawn;
import com.winemall.contracts.order.OrderEvent.ShipmentWithdrawn;
import com.winemall.contracts.order.OrderEvent.StoreMoved;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderBatch;
import com.winemall.order.orders.core.OrderEvents;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.billing.Bill;
import com.winemall.order.orders.core.billing.BoxMember;
import com.winemall.order.orders.core.deadlines.DeadlineRules;
import com.winemall.order.orders.core.offlinepayments.OfflinePaymentRules;
import com.winemall.order.orders.core.returns.ReplacementRules;
import com.winemall.settings.PickupOffer.PickupStore;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How an order reaches its customer: in a store or by a carrier. Several orders can share a box,
/// so the steps of a parcel are taken through [BoxRules].
public record FulfilmentRules(Order order, OrderBatch batch) {

    /// Sets pick-up or delivery after the order was placed. Orders of sales, and orders that waited
    /// on a waitlist, begin without a checkout. The choice is refused while a payment is under way,
    /// because it may change the amount.
    public Outcome choose(Fulfilment wanted) {
        // A free order skips the payment, which would have required the address first.
        if (order.status() == OrderStatus.PREPARING && settings().lacksAddress(order)) {
            if (isDearer(wanted)) {
                return new Outcome.ZoneIsFixed();
            }
            order.handover().choose(wanted, order.bill().deliveryCost());
            return new Outcome.Done(order);
        }
        if (order.status() != OrderStatus.NOTPAYED) {
            return new Outcome.WrongStatus(order);
        }
        if (order.paysAtPickup() && wanted.type() == Fulfilment.Type.DELIVERY) {
            return new Outcome.NotForDelivery(order);
        }
        if (isTooCheapWith(wanted)) {
            return new Outcome.TooCheap();
        }
        boolean changesStore =
                order.paysAtPickup()
                        && order.handover().code() != null
                        && !wanted.equals(order.fulfilment());
        long deliveryCost = deliveryCostWith(wanted);
        order.setDeliveryRate(settings().rateFor(order, wanted));
        order.handover().choose(wanted, deliveryCost);
        order.setBasis(order.basis().withSent(settings().chargesDelivery(wanted)));
        if (changesStore) {
            new OfflinePaymentRules(order, batch).storeChanged();
        }
        return new Outcome.Done(order);
    }

    @Internal
    public boolean isTooCheapWith(Fulfilment wanted) {
        return totalWith(wanted) < batch.settings.payments().chargeMin();
    }

    @Internal
    public long totalWith(Fulfilment wanted) {
        return order.bill().wines() + deliveryCostWith(wanted);
    }

    private long deliveryCostWith(Fulfilment wanted) {
        return settings().chargesDelivery(wanted)
                ? deliveryCostAlone(order, settings().rateFor(order, wanted))
                : 0;
    }

    /// Returns what an unpaid order pays for delivery at this rate if it shares no box.
    public static long deliveryCostAlone(Order order, DeliveryRate rate) {
        return BoxMember.of(order).kept().deliveryAt(rate);
    }

    /// Changes the address and the note, which is possible until the order is packed. The amount
    /// does not change. Staff can also give an address to a paid order whose customer has chosen
    /// neither pick-up nor delivery.
    public Outcome changeAddress(Fulfilment wanted, boolean byStaff) {
        var status = order.status();
        boolean isPaid = status == OrderStatus.PREPARING;
        if (!isPaid && status != OrderStatus.NOTPAYED && status != OrderStatus.BACKORDERED) {
            return new Outcome.WrongStatus(order);
        }
        if (!canReachItsCustomerBy(Fulfilment.Type.DELIVERY)) {
            return new Outcome.NotForDelivery(order);
        }
        if (order.fulfilment() == null
                && !(isPaid && (byStaff || settings().lacksAddress(order)))) {
            return new Outcome.NoAddress();
        }
        if (wanted.equals(order.fulfilment())) {
            return new Outcome.Done(order);
        }
        if (order.handover().packedAt() != null) {
            return new Outcome.Packed();
        }
        if (!byStaff && changesCountryOfPaidOrder(wanted)) {
            return new Outcome.CountryIsFixed();
        }
        if (!settings().reaches(wanted) && !staysInPlaceGivenUp(wanted)) {
            return new Outcome.CountryNotServed();
        }
        if (!keepsItsPrice(wanted, byStaff)) {
            return new Outcome.ZoneIsFixed();
        }
        order.handover().changeAddress(wanted);
        return isPaid
                ? done(OrderEvents.addressChanged(order, byStaff, batch.settings))
                : new Outcome.Done(order);
    }

    /// An address can be corrected within its country, even if the shop has stopped sending there.
    private boolean staysInPlaceGivenUp(Fulfilment wanted) {
        return order.handover().goesToCountryOf(wanted)
                && settings().rateTo(order.fulfilment()).isEmpty();
    }

    /// Returns whether the order can go to this address at the price that it has. An unpaid order
    /// changes its zone through [#choose], which prices it again. If staff move a paid box to a
    /// dearer zone, the shop bears the difference.
    private boolean keepsItsPrice(Fulfilment wanted, boolean byStaff) {
        if (settings().rateTo(wanted).equals(settings().rateTo(order.fulfilment()))) {
            return true;
        }
        boolean isBoxPaid =
                order.status() == OrderStatus.PREPARING || order.handover().isAddedToBox();
        return isBoxPaid
                ? byStaff || !isDearer(wanted)
                : settings().rateFor(order, wanted).equals(order.conditions().delivery());
    }

    /// Returns whether the order's box would cost more there. The list prices count, too, because
    /// the customer can still cancel the bottles that make delivery free.
    private boolean isDearer(Fulfilment wanted) {
        var box = Stream.concat(Stream.of(order), batch.othersInBoxOf(order).stream()).toList();
        var first =
                box.stream().filter(it -> !it.handover().isAddedToBox()).findFirst().orElse(order);
        var bills = box.stream().filter(it -> !it.status().isEnded()).map(Order::bill).toList();
        var bottles = Bottles.sum(bills, Bill::bottles);
        long subtotal = bills.stream().mapToLong(Bill::subtotal).sum();
        var here = first.conditions().delivery();
        var there = settings().rateFor(first, wanted);
        return there.costOf(bottles, subtotal) > here.costOf(bottles, subtotal)
                || there.listPriceOf(bottles) > here.listPriceOf(bottles);
    }

    /// Another country means other taxes, laws and costs than those of the order that was paid.
    boolean changesCountryOfPaidOrder(Fulfilment wanted) {
        boolean isPaid =
                order.status() == OrderStatus.PAYING || order.status() == OrderStatus.PREPARING;
        return isPaid && order.fulfilment() != null && !order.handover().goesToCountryOf(wanted);
    }

    /// Records that the box has what the order says, and makes the address final, so that its label
    /// can be printed. An order without an address can only be packed to confirm changed contents.
    public Outcome pack() {
        if (order.status().isInShop()
                && order.hold() == null
                && order.handover().contentsChangedAt() != null) {
            order.handover().markContentsChecked();
            if (order.fulfilment() == null || !canReachItsCustomerBy(Fulfilment.Type.DELIVERY)) {
                return new Outcome.Done(order);
            }
        }
        if (!canReachItsCustomerBy(Fulfilment.Type.DELIVERY)) {
            return new Outcome.NotForDelivery(order);
        }
        if (order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.hold() != null) {
            return new Outcome.OnHold(order.hold());
        }
        if (order.fulfilment() == null) {
            return new Outcome.NoAddress();
        }
        if (order.handover().packedAt() == null) {
            order.handover().setPacked(true);
        }
        return new Outcome.Done(order);
    }

    public Outcome unpack() {
        if (order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.handover().packedAt() != null) {
            order.handover().setPacked(false);
        }
        return new Outcome.Done(order);
    }

    /// @param at the store; if null, the store that the customer chose, or else the first store
    /// @param code that the customer has to show, unless the customer already has one
    public Outcome ready(@Nullable StoreId at, String code) {
        if (!canReachItsCustomerBy(Fulfilment.Type.PICKUP)) {
            return new Outcome.NotForPickup(order);
        }
        if (order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        var obstacle = whyNotGivenOut();
        if (obstacle != null) {
            return obstacle;
        }
        var wanted = order.fulfilment();
        var store =
                settings().store(at == null && wanted != null ? wanted.storeId() : at).orElse(null);
        if (store == null) {
            return new Outcome.UnknownStore();
        }
        order.handover()
                .makeReady(
                        new Pickup(
                                store.id(),
                                Objects.requireNonNullElse(order.handover().code(), code),
                                deadlines().startTimeToCollect()));
        return done(OrderEvents.ready(order, store, false));
    }

    /// Tells the customer the new address, if the order is still to be collected in this store. A
    /// PENDING order may have no saga yet, and its contract will name the new address.
    public void storeMoved(PickupStore store) {
        var status = order.status();
        boolean isWaiting = status != OrderStatus.PENDING && !status.isEnded() && !status.hasLeft();
        if (isWaiting && new StoreId(store.id()).equals(order.handover().storeId())) {
            order.revision().touch();
            batch.publish(
                    new StoreMoved(
                            order.id(),
                            order.version(),
                            order.customerId(),
                            store.name(),
                            store.address(),
                            store.hours(),
                            batch.now));
        }
    }

    /// Undoes [#ready]. The order gets a new code and a new deadline when it is really ready.
    public Outcome withdrawReadiness() {
        if (order.status() != OrderStatus.READY) {
            return new Outcome.WrongStatus(order);
        }
        order.handover().withdrawReadiness();
        return done(
                new ReadinessWithdrawn(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// @param staffId who has checked the customer's identity document
    public Outcome collect(String code, CustomerId staffId, String staffName) {
        var pickup = order.handover().openPickup();
        if (!order.status().isInShop() || pickup == null) {
            return new Outcome.WrongStatus(order);
        }
        var obstacle =
                order.hold() == null ? checkAtCounter(code) : new Outcome.OnHold(order.hold());
        if (obstacle != null) {
            return obstacle;
        }
        order.handover()
                .collect(pickup.collected(new Pickup.Collection(staffId, staffName, batch.now)));
        return done(new OrderCollected(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Returns what prevents the hand-over apart from missing money, or null if nothing does. A
    /// wrong code is counted.
    @Internal
    public @Nullable Outcome checkAtCounter(String code) {
        var pickup = order.handover().openPickup();
        if (pickup == null || order.isOverdue(batch.now)) {
            return new Outcome.WrongStatus(order);
        }
        var obstacle =
                order.hold() == FulfilmentHold.UNPAID ? obstacleBesidesHold() : whyNotGivenOut();
        if (obstacle != null) {
            return obstacle;
        }
        if (order.isInDoubt()) {
            return new Outcome.OnHold(FulfilmentHold.IN_DOUBT);
        }
        var pause = pickup.pauseLeft(batch.now);
        if (pause.isPositive()) {
            return new Outcome.TooManyWrongCodes(pause);
        }
        if (!pickup.code().equals(code)) {
            order.handover().setPickup(pickup.afterWrongCode(batch.now));
            return new Outcome.WrongCode();
        }
        return null;
    }

    /// Records the shipment. If the order is already on its way, this corrects the carrier and the
    /// tracking numbers, or adds parcels.
    public Outcome ship(Shipment shipment) {
        if (!canReachItsCustomerBy(Fulfilment.Type.DELIVERY)) {
            return new Outcome.NotForDelivery(order);
        }
        boolean isOnItsWay = order.status() == OrderStatus.SHIPPING;
        if (!isOnItsWay && order.status() != OrderStatus.PREPARING) {
            return new Outcome.WrongStatus(order);
        }
        var obstacle = isOnItsWay ? null : whyNotGivenOut();
        if (obstacle != null) {
            return obstacle;
        }
        // The label may have been printed before the address was changed.
        if (!isOnItsWay
                && order.handover().addressChangedAt() != null
                && order.handover().packedAt() == null) {
            return new Outcome.AddressNotChecked();
        }
        var before = order.handover().shipment();
        if (before != null && before.includes(shipment) && shipment.includes(before)) {
            return new Outcome.Done(order);
        }
        if (order.isRefunded()) {
            return new Outcome.Refunded();
        }
        order.handover().ship(shipment);
        return done(
                OrderEvents.shipped(order, shipment, before != null && !shipment.includes(before)));
    }

    /// Undoes a shipment that was recorded although the parcel did not leave the shop.
    public Outcome withdrawShipment() {
        if (order.status() != OrderStatus.SHIPPING) {
            return new Outcome.WrongStatus(order);
        }
        if (order.isRefunded()) {
            return new Outcome.Refunded();
        }

        order.handover().withdrawShipment();
        return done(
                new ShipmentWithdrawn(order.id(), order.version(), order.customerId(), batch.now));
    }

    public Outcome deliver() {
        if (order.status() != OrderStatus.SHIPPING) {
            return new Outcome.WrongStatus(order);
        }
        order.handover().deliver();
        return done(new OrderDelivered(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Undoes [#deliver]. The time to give wine back has no end until the real delivery is
    /// recorded.
    Outcome withdrawDelivery() {
        if (order.status() != OrderStatus.DELIVERED) {
            return new Outcome.WrongStatus(order);
        }
        var receivedAt = Objects.requireNonNull(order.handover().receivedAt());
        order.handover().withdrawDelivery();
        // The parcel may still be in the shop, with units that were refunded since.
        if (batch.adjustments.of(order).stream()
                .anyMatch(
                        it -> !it.removed().isEmpty() && !it.requestedAt().isBefore(receivedAt))) {
            order.handover().markContentsChanged();
        }
        return done(
                new DeliveryWithdrawn(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Puts an order on hold for review that is paid and in the shop, or awaits an offline payment.
    /// If the order is already on hold for another reason, that reason takes precedence.
    public Outcome holdForReview() {
        if (order.storedHold() == null
                && (order.status().isInShop() || order.awaitsOfflinePayment())) {
            deadlines().setHold(FulfilmentHold.REVIEW);
        }
        return new Outcome.Done(order);
    }

    /// Starts or ends the hold [FulfilmentHold#SHORT].
    public void setShort(boolean isShort) {
        if (order.isShort() != isShort) {
            deadlines().setShort(isShort);
        }
    }

    /// Ends the hold that [#holdForReview] has set. A hold for any other reason stays.
    public Outcome endReview() {
        if (order.hold() == FulfilmentHold.REVIEW) {
            deadlines().setHold(null);
        }
        return new Outcome.Done(order);
    }

    /// The customer's choice holds even if the shop has stopped offering it since.
    private boolean canReachItsCustomerBy(Fulfilment.Type type) {
        var wanted = order.fulfilment();
        return wanted == null ? settings().offers(type) : wanted.type() == type;
    }

    /// Returns why the bottles of a paid order must stay in the shop, or null if they can leave.
    private @Nullable Outcome whyNotGivenOut() {
        return order.hold() == null ? obstacleBesidesHold() : new Outcome.OnHold(order.hold());
    }

    private @Nullable Outcome obstacleBesidesHold() {
        if (batch.isShippingStopped()) {
            return new Outcome.ShippingStopped();
        }
        if (new ReplacementRules(order, batch).isNoLongerPaidFor()) {
            return new Outcome.ReplacementNotPaidFor();
        }
        // The box may have been filled before units were cancelled or refunded.
        return order.handover().contentsChangedAt() == null
                ? null
                : new Outcome.ContentsNotChecked();
    }

    private DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }

    private FulfilmentSettings settings() {
        return batch.settings.fulfilment();
    }

    private Outcome done(OrderEvent event) {
        batch.publish(event);
        return new Outcome.Done(order);
    }

    public sealed interface Outcome {

        record Done(Order order) implements Outcome {}

        record WrongStatus(Order order) implements Outcome {}

        record OnHold(FulfilmentHold hold) implements Outcome {}

        /// A database has lost data, and no audit has found out yet which orders that concerns.
        record ShippingStopped() implements Outcome {}

        /// Without the delivery cost, the total would be less than the provider can charge.
        record TooCheap() implements Outcome {}

        /// The customer has chosen delivery, or the shop does not offer pick-up.
        record NotForPickup(Order order) implements Outcome {}

        /// The customer has chosen pick-up, or the shop does not offer delivery.
        record NotForDelivery(Order order) implements Outcome {}

        /// The order has no address, because its customer has not chosen delivery.
        record NoAddress() implements Outcome {}

        record Packed() implements Outcome {}

        /// Only staff change the country of a paid order.
        record CountryIsFixed() implements Outcome {}

        /// The address is in a zone for which the order was not priced.
        record ZoneIsFixed() implements Outcome {}

        /// The address is in none of the zones.
        record CountryNotServed() implements Outcome {}

        record DeliveryNotOffered() implements Outcome {}

        /// The other order cannot take this one into its box.
        record BoxClosed() implements Outcome {}

        /// The order shares its box, and not all orders in it are marked as packed.
        record BoxNotPacked() implements Outcome {}

        /// The address was changed after the payment, and the order has not been packed since.
        record AddressNotChecked() implements Outcome {}

        /// Units were cancelled or refunded after the payment, and the order has not been packed
        /// since.
        record ContentsNotChecked() implements Outcome {}

        record Refunded() implements Outcome {}

        /// The order replaces bottles that were refunded since, or whose payment is disputed or
        /// lost.
        record ReplacementNotPaidFor() implements Outcome {}

        /// The customer has never chosen to pay at pick-up or by transfer.
        record NoOfflinePayment() implements Outcome {}

        /// @param expected what is missing, or the most that can be given back, in minor units
        record AmountDiffers(Order order, long expected) implements Outcome {}

        record TooManyEntries() implements Outcome {}

        record UnknownEntry() implements Outcome {}

        record UnknownStore() implements Outcome {}

        record WrongCode() implements Outcome {}

        record TooManyWrongCodes(Duration remaining) implements Outcome {}
    }
}
