package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.Deferral;
import java.util.List;
import java.util.Optional;

/// A change of one order, as what its box owes before and after it. Amounts are in minor units.
///
/// @param repricing the extra cost of what is kept, compared with a change that is the shop's fault
/// @param granted the amount that staff refund beyond the value of the removed units
@Internal
public record BillChange(OrderId id, Box before, Box after, Repricing repricing, long granted) {

    /// Returns a change that leaves the order its units.
    public static BillChange between(OrderId id, Box before, Box after) {
        return new BillChange(id, before, after, Repricing.NONE, 0);
    }

    /// @param byCustomer the units removed by the customer's choice; the others are the shop's
    ///   fault
    public static BillChange without(
            Box before, OrderId id, List<OrderLine> units, List<OrderLine> byCustomer) {
        var deferral = before.member(id).basis().deferred();
        return without(before, id, new Removal(units, byCustomer), deferral, deferral);
    }

    /// @param granted what earlier refunds have deferred for the remaining units
    /// @param deferral what is deferred after this change
    static BillChange without(
            Box before, OrderId id, Removal removed, Deferral granted, Deferral deferral) {
        var member = before.member(id);
        if (member.basis().keepsNothing() && !removed.units().isEmpty()) {
            // An order that has ended still shows its lines, but has nothing to remove.
            return between(id, before, before);
        }
        var after = before.after(member.without(removed, deferral));
        var onSameTerms = member.without(removed.asShopsFault(), granted);
        return new BillChange(
                id,
                before,
                after,
                repricing(member, onSameTerms.with(onSameTerms.wines()), after.member(id)),
                0);
    }

    private static Repricing repricing(BoxMember before, BoxMember onSameTerms, BoxMember after) {
        var bill = after.bill();
        long lost = Math.max(0, bill.wines() - onSameTerms.bill().total());
        boolean keepsPromoCode = after.keptTotals().counted() >= before.basis().promoCodeMinimum();
        long savingLost =
                keepsPromoCode
                        ? lost
                        : Math.clamp(onSameTerms.bill().saving() - bill.saving(), 0, lost);
        return new Repricing(
                savingLost,
                lost - savingLost,
                Math.max(0, bill.deliveryCost() - before.bill().deliveryCost()),
                savingLost > 0 ? lostSavings(before, onSameTerms, after) : null,
                before.bill().couponDiscount());
    }

    /// Returns the savings that have become smaller, as the order showed them before.
    private static List<NamedSaving> lostSavings(
            BoxMember before, BoxMember onSameTerms, BoxMember after) {
        return before.savings().stream()
                .filter(it -> after.savingNamed(it.name()) < onSameTerms.savingNamed(it.name()))
                .toList();
    }

    /// Returns the change when staff override the refund amount. A lower amount is a deduction. A
    /// higher one is goodwill, and beyond the order total it reverses earlier deductions.
    ///
    /// @return empty if the amount is for a wine or for the delivery, and that costs less
    public Optional<BillChange> refunding(long amount, AmountFor subject) {
        long excess = amount - refund();
        long goodwill =
                Math.clamp(
                        excess,
                        0,
                        subject instanceof AmountFor.WholeOrder
                                ? billAfter().total()
                                : Long.MAX_VALUE);
        var member = after.member(id);
        long beyondWines =
                subject instanceof AmountFor.WholeOrder
                        ? Math.max(0, goodwill - billAfter().wines())
                        : 0;
        var basis =
                member.basis()
                        .plusGoodwill(goodwill - beyondWines, subject)
                        .plusGoodwill(beyondWines, new AmountFor.Delivery())
                        .plusDeduction(goodwill - excess);
        return Optional.of(
                        new BillChange(
                                id, before, after.after(member.with(basis)), repricing, goodwill))
                .filter(it -> it.refund() == amount);
    }

    Bill billBefore() {
        return before.member(id).bill();
    }

    public Bill billAfter() {
        return after.member(id).bill();
    }

    public long refund() {
        return before.member(id).isPaid()
                ? billBefore().total() - billAfter().total() - retained()
                : 0;
    }

    /// Returns whether the customer would give up paid units and get no refund, because the rest
    /// loses a discount or free delivery that is worth as much.
    public boolean isForNothing() {
        return before.member(id).isPaid() && refund() == 0 && repricing.total() > 0;
    }

    public long retained() {
        return after.member(id).basis().deducted() - before.member(id).basis().deducted();
    }

    /// Returns the price increase of the remaining units, less any part that staff have waived.
    Repricing repricingCharged() {
        return repricing.less(granted);
    }

    public Quote quote() {
        return new Quote(
                refund(),
                billAfter().total(),
                repricing,
                before.member(id).isPaid() ? after.shortfallAgainst(before) : 0);
    }
}
