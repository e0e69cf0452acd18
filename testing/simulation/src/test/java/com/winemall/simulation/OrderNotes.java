package com.winemall.simulation;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// What has really happened to one order, as the people who did it would write it down. The
/// [MerchantInvariantChecker] compare the shop with these notes.
final class OrderNotes {

    final OrderId id;

    /// It changes if the order is claimed.
    Customer customer;

    final Bottles ordered;
    private final String name;

    Coupon coupon = Coupon.NONE;
    boolean hasDiscounts;

    /// What the provider had refunded when the audit named the order. It is null unless the finding
    /// is open.
    Long refundedWhenNamed;

    /// The bottles that were neither cancelled nor refunded.
    Bottles kept;

    /// The bottles that have left the order through the fault of the shop.
    Bottles takenOutByShop = Bottles.NONE;

    /// The bottles that were refunded and are not for sale again.
    Bottles notRestocked = Bottles.NONE;

    /// The bottles whose return the customer has announced, and that are neither back nor refunded.
    Bottles announced = Bottles.NONE;

    /// Why the announced bottles of each wine come back.
    final Map<Wine, WithdrawalReason> reasons = new EnumMap<>(Wine.class);

    /// The bottles whose return was refunded, and that are not back yet.
    Bottles refundedInAdvance = Bottles.NONE;

    /// What the printed slip says, or what is in the box. It is null until the cellar begins.
    Bottles box;

    /// All amounts that staff have refunded without taking bottles back.
    long goodwill;

    /// The part of the goodwill that was meant for one wine, or for the whole order and thus for
    /// any.
    final Map<Wine, Long> goodwillFor = new EnumMap<>(Wine.class);

    /// What staff have chosen not to refund for bottles that they took back.
    long deductions;

    /// The money that staff have recorded, by the id of its entry. It is negative if they gave it
    /// back, and 0 if the entry was a slip.
    final Map<UUID, Long> entries = new LinkedHashMap<>();

    long refundedByHand;

    /// What was paid for, and for which place. These are null until the payment.
    Goods bought;

    Place paidFor;

    /// The order's bookings after the last action.
    List<Booking> booked = List.of();

    /// For how long the customer could act in each status of the order.
    final Map<OrderStatus, Duration> timeToAct = new EnumMap<>(OrderStatus.class);

    /// The last deadline that staff have promised, and the status for which they did.
    final Map<OrderStatus, Instant> promisedUntil = new EnumMap<>(OrderStatus.class);

    OrderNotes(String name, Order order) {
        this.name = name;
        this.id = order.id();
        this.customer = Customer.of(order);
        this.ordered = Bottles.in(order);
        this.kept = ordered;
    }

    void notePayment(Order order) {
        if (bought == null && order.status().isPaid()) {
            bought = new Goods(this, kept, takenOutByShop);
            paidFor = Place.of(order);
        } else if (bought != null && order.status().awaitsPayment()) {
            // The payment was a mistake, so the cellar puts the bottles back.
            bought = null;
            paidFor = null;
            box = null;
            promisedUntil.remove(OrderStatus.READY);
        }
    }

    /// Returns what the drawer and the bank account really have for this order.
    long cash() {
        return entries.values().stream().mapToLong(Long::longValue).sum() - refundedByHand;
    }

    /// Notes an amount that the shop has given up for the order as a whole.
    void grant(long amount) {
        goodwill += amount;
        kept.wines().forEach(it -> goodwillFor.merge(it, amount, Long::sum));
    }

    void remove(Bottles bottles, boolean areRestocked) {
        kept = kept.minus(bottles);
        notRestocked = areRestocked ? notRestocked : notRestocked.plus(bottles);
    }

    /// Returns those of these announced bottles that have no fault.
    Bottles unwantedAmong(Bottles returnedBottles) {
        return returnedBottles.wines().stream()
                .filter(it -> !reasons.get(it).isMerchantFault())
                .map(it -> Bottles.of(it, returnedBottles.count(it)))
                .reduce(Bottles.NONE, Bottles::plus);
    }

    /// Returns the bottles that the customer has not given up.
    Bottles wanted() {
        return kept.plus(takenOutByShop);
    }

    /// Returns the price of some of the ordered bottles, less their savings and the coupon.
    long agreedPrice(Bottles bottles) {
        return priceOf(bottles, ordered, true);
    }

    /// @param counted the bottles that count towards the minimums of the automatic discounts
    long priceOf(Bottles bottles, Bottles counted, boolean hasCoupon) {
        long price =
                Math.round(
                        bottles.wines().stream()
                                .mapToDouble(it -> unitPrice(it, counted) * bottles.count(it))
                                .sum());
        return price - (hasCoupon ? coupon.on(ordered, price) : 0);
    }

    private double unitPrice(Wine wine, Bottles counted) {
        return wine.price - (hasDiscounts ? Discounts.perUnit(wine, counted) : 0);
    }

    Duration timeToAct(OrderStatus status) {
        return timeToAct.getOrDefault(status, Duration.ZERO);
    }

    @Override
    public String toString() {
        return "order " + name;
    }
}
