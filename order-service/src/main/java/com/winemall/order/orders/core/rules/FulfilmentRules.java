package com.winemall.order.orders.core.rules;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.actions.Refusal;
import com.winemall.order.orders.core.billing.BoxMember;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.Bill;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sets an order's delivery method and destination. [ShippingRules] and [PickupRules] then fulfil
/// it, if `ActionRules` allows that. All of them report rejections as an [Outcome].
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record FulfilmentRules(Order order, OrderBatch batch) {

    /// Sets pick-up or delivery after the order was placed. Orders of sales, and orders that waited
    /// on a waitlist, begin without a checkout. The choice is rejected while a payment is in
    /// progress, because it may change the amount.
    public Outcome choose(Fulfilment requested) {
        var refusal = batch.customerActions(order).refusalOf(OrderAction.CHOOSE_FULFILMENT);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (order.status() == OrderStatus.PREPARING) {
            if (costsMore(requested)) {
                return new Outcome.ZoneIsFixed();
            }
            var vat = new VatRules(order, batch).rebookTo(requested);
            order.dispatch().choose(requested, vat, order.bill().deliveryCost());
            return new Outcome.Done(order);
        }

        if (order.offline().paysAtPickup() && requested.type() == Fulfilment.Type.DELIVERY) {
            return refused(OrderAction.CHOOSE_FULFILMENT, Obstacle.NOT_FOR_DELIVERY);
        }
        if (isBelowMinimumChargeWith(requested)) {
            return new Outcome.BelowMinimumCharge();
        }
        boolean changesStore =
                order.offline().paysAtPickup()
                        && order.dispatch().code() != null
                        && !requested.equals(order.fulfilment());
        long deliveryCost = deliveryCostWith(requested);
        order.setDeliveryRate(settings().rateFor(order, requested));
        var vat = new VatRules(order, batch).rebookTo(requested);
        order.dispatch().choose(requested, vat, deliveryCost);
        order.changeBilling(billing ->
                billing.withBasis(billing.basis().withSent(settings().chargesDelivery(requested))));
        if (changesStore) {
            new PaymentRequestRules(order, batch).storeChanged();
        }
        return new Outcome.Done(order);
    }

    boolean isBelowMinimumChargeWith(Fulfilment requested) {
        return totalWith(requested) < batch.settings.payments().chargeMin();
    }

    long totalWith(Fulfilment requested) {
        return order.bill().wines() + deliveryCostWith(requested);
    }

    private long deliveryCostWith(Fulfilment requested) {
        return settings().chargesDelivery(requested)
                ? standaloneDeliveryCost(order, settings().rateFor(order, requested))
                : 0;
    }

    /// Returns what an unpaid order pays for delivery at this rate if it shares no box.
    public static long standaloneDeliveryCost(Order order, DeliveryRate rate) {
        return BoxMember.of(order).keptTotals().deliveryAt(rate);
    }

    /// Changes the address and the note.
    public Outcome changeAddress(Fulfilment requested, boolean byStaff) {
        // Staff save the same address to rebook an order that was wrongly booked as an export (ADR
        // 104).
        boolean isUnchanged =
                requested.equals(order.fulfilment())
                        && !(byStaff && changesTaxOfPaidOrder(requested));
        // A retry succeeds even if the order has been packed since.
        var refusal =
                batch.actions(order, byStaff)
                        .refusalOf(OrderAction.CHANGE_ADDRESS)
                        .filter(it -> !isUnchanged || it.obstacle() != Obstacle.ORDER_PACKED);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (isUnchanged) {
            return new Outcome.Done(order);
        }
        if (!byStaff && changesTaxOfPaidOrder(requested)) {
            return new Outcome.CountryIsFixed();
        }
        if (!settings().reaches(requested) && !staysInUnservedCountry(requested)) {
            return new Outcome.CountryNotServed();
        }
        if (!keepsItsPrice(requested, byStaff)) {
            return new Outcome.ZoneIsFixed();
        }
        var vat = new VatRules(order, batch).rebookTo(requested);
        order.dispatch().changeAddress(requested, vat);
        if (order.status() == OrderStatus.PREPARING) {
            batch.publish(OrderEvents.addressChanged(order, byStaff, batch.settings));
        }
        return new Outcome.Done(order);
    }

    /// An address can be corrected within its country, even if the shop has stopped sending there.
    private boolean staysInUnservedCountry(Fulfilment requested) {
        return order.handover().hasSameCountryAs(requested)
                && settings().rateTo(order.fulfilment()).isEmpty();
    }

    /// Returns whether the order can go to this address without a further payment. An unpaid order
    /// changes its zone through [#choose], which prices it again. If staff move a paid box to a
    /// more expensive zone, the shop bears the difference.
    private boolean keepsItsPrice(Fulfilment requested, boolean byStaff) {
        if (settings().rateTo(requested).equals(settings().rateTo(order.fulfilment()))) {
            return true;
        }
        return isBoxPaid()
                ? byStaff || !costsMore(requested)
                : settings().rateFor(order, requested).equals(order.conditions().delivery());
    }

    private boolean costsMore(Fulfilment requested) {
        return deliveryChangeTo(requested).isDearer();
    }

    /// Returns the rate of a paid box's new zone, if that is lower. A box of which a parcel has
    /// left keeps its rate.
    Optional<DeliveryRate> lowerRateAfterMove(@Nullable Fulfilment former, Fulfilment requested) {
        boolean hasChangedZone = !settings().rateTo(requested).equals(settings().rateTo(former));
        if (!hasChangedZone
                || !isBoxPaid()
                || ordersInBox().stream().anyMatch(it -> it.status().isDispatched())) {
            return Optional.empty();
        }
        var change = deliveryChangeTo(requested);
        return change.isCheaper() ? Optional.of(change.rate()) : Optional.empty();
    }

    private boolean isBoxPaid() {
        return order.status() == OrderStatus.PREPARING || order.dispatch().isAddedToBox();
    }

    private List<Order> ordersInBox() {
        return Stream.concat(Stream.of(order), batch.othersInBoxOf(order).stream()).toList();
    }

    private DeliveryChange deliveryChangeTo(Fulfilment requested) {
        var box = ordersInBox();
        var first =
                box.stream().filter(it -> !it.dispatch().isAddedToBox()).findFirst().orElse(order);
        var bills = box.stream().filter(it -> !it.status().isEnded()).map(Order::bill).toList();
        var bottles = Bottles.sum(bills, Bill::bottles);
        long subtotal = bills.stream().mapToLong(Bill::subtotal).sum();
        var currentRate = first.conditions().delivery();
        var newRate = settings().rateFor(first, requested);
        return new DeliveryChange(
                newRate,
                newRate.costOf(bottles, subtotal) - currentRate.costOf(bottles, subtotal),
                newRate.listPriceOf(bottles) - currentRate.listPriceOf(bottles));
    }

    /// Another country means other taxes, laws and costs than those of the order that was paid.
    /// Another VAT within a country also costs two bookings and two documents, which stay for ever.
    boolean changesTaxOfPaidOrder(Fulfilment requested) {
        boolean isPaid =
                order.status() == OrderStatus.PAYING || order.status() == OrderStatus.PREPARING;
        return isPaid
                && order.fulfilment() != null
                && (!order.handover().hasSameCountryAs(requested)
                        || new VatRules(order, batch).changesAt(requested));
    }

    private Outcome refused(OrderAction action, Obstacle obstacle) {
        return new Outcome.Refused(batch.customerActions(order).refusal(action, obstacle));
    }

    private FulfilmentSettings settings() {
        return batch.settings.fulfilment();
    }

    /// How much more a box costs at another rate, in minor units. The list price counts, too,
    /// because the customer can still cancel the bottles that make delivery free.
    private record DeliveryChange(DeliveryRate rate, long cost, long listPrice) {

        boolean isDearer() {
            return cost > 0 || listPrice > 0;
        }

        boolean isCheaper() {
            return cost < 0 || (cost == 0 && listPrice < 0);
        }
    }

    public sealed interface Outcome {

        record Done(Order order) implements Outcome {}

        /// The order's state does not allow the action. The outcomes below reject its content.
        record Refused(Refusal refusal) implements Outcome {}

        /// Without the delivery cost, the total would be less than the provider can charge.
        record BelowMinimumCharge() implements Outcome {}

        /// Only staff change the country or the VAT of a paid order.
        record CountryIsFixed() implements Outcome {}

        /// The address is in a zone for which the order was not priced.
        record ZoneIsFixed() implements Outcome {}

        /// The address is in none of the zones.
        record CountryNotServed() implements Outcome {}

        /// The customer has no such order whose box this one could join.
        record UnknownBox() implements Outcome {}

        /// The day of delivery is in the future, or before the order was placed.
        record ImpossibleDay() implements Outcome {}

        /// @param expected the outstanding amount, or the maximum refundable amount, in minor units
        record AmountDiffers(Order order, long expected) implements Outcome {}

        record TooManyEntries() implements Outcome {}

        record UnknownEntry() implements Outcome {}

        record UnknownStore() implements Outcome {}

        record WrongCode() implements Outcome {}

        record TooManyWrongCodes(Duration remaining) implements Outcome {}
    }
}
