package com.winemall.order.orders.core.billing;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.pricing.Bill;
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
        var member = before.member(id);
        if (member.basis().keepsNothing() && !units.isEmpty()) {
            // An order that has ended still shows its lines, but has nothing to remove.
            return between(id, before, before);
        }
        var after = before.after(member.without(units, byCustomer));
        var bill = after.member(id).bill();
        var onSameTerms = member.without(units, List.of()).wines();
        long lost = Math.max(0, bill.wines() - onSameTerms.total());
        boolean keepsPromoCode =
                after.member(id).keptTotals().counted() >= member.basis().promoCodeMinimum();
        long savingLost =
                keepsPromoCode ? lost : Math.clamp(onSameTerms.saving() - bill.saving(), 0, lost);
        long deliveryAdded = Math.max(0, bill.deliveryCost() - member.bill().deliveryCost());
        return new BillChange(
                id, before, after, new Repricing(savingLost, lost - savingLost, deliveryAdded), 0);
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

    long retained() {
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
