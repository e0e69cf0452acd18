package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.sale.SaleTimes;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.AllocationChanges;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An allocation admits the customers on the merchant's list. These are the rules that need the
/// whole list of one wine; what one customer does with a share is in `LockedShare`. All wines of an
/// offer have the same times, and share their [AllocationEmailCollector].
public final class AllocationRules implements AdmissionRules {

    /// The reminder is sent this long before the end, but not before half of the time has passed.
    private static final Duration REMINDER_LEAD = Duration.ofHours(24);

    private final LockedSale sale;
    private final AllocationChanges list;
    private @Nullable AllocationBalances balances;

    AllocationRules(LockedSale sale) {
        this.sale = sale;
        this.list = new AllocationChanges(sale.effects, sale.context, this::balances);
    }

    /// Returns the list and its orders, which are read when a rule first needs them.
    public AllocationBalances balances() {
        if (balances == null) {
            balances = sale.records.balances();
        }
        return balances;
    }

    // The merchant's commands.

    Optional<SaleRejection> checkReplacement(SequencedMap<CustomerId, Integer> quantities) {
        if (sale.isOver()) {
            return SaleRejection.wrongStatus("The list cannot change after the end");
        }
        int index = 0;
        int required = balances().units(it -> it.action() == Action.TAKEN && it.hasUnits());
        for (var row : quantities.entrySet()) {
            int taken = balances().drawn(row.getKey(), Action.TAKEN);
            if (row.getValue() < taken) {
                return Optional.of(new SaleRejection.LessThanTaken(index, taken));
            }
            required += row.getValue() - taken;
            index++;
        }
        int most = sale.plan.quantity() - balances().grantedUnits();
        return required > most
                ? Optional.of(new SaleRejection.TooFewUnits(required, most))
                : Optional.empty();
    }

    /// Replaces the list. Customers whose quantity changes after the offers were sent are notified.
    /// A customer who is left out keeps what was ordered, and can neither take nor request any
    /// more.
    ///
    /// @param quantities a column of a [NewAllocationList] that [#checkReplacement] has accepted
    void replace(SequencedMap<CustomerId, Integer> quantities, String staff) {
        List<Share> next = new ArrayList<>();
        for (var row : quantities.entrySet()) {
            var before = balances().shareOf(row.getKey());
            next.add(
                    before == null
                            ? Share.of(row.getKey(), next.size(), row.getValue())
                            : before.listed(next.size(), row.getValue()));
        }
        List<Share> dropped = new ArrayList<>();
        for (var share : balances().shares()) {
            var customer = share.customerId();
            if (quantities.containsKey(customer)) {
                continue;
            }
            if (balances().last(customer, AllocationOrder::hasUnits).isPresent()) {
                next.add(share.unlisted(next.size(), balances().drawn(customer, Action.TAKEN)));
            } else {
                dropped.add(share);
            }
        }
        dropped.forEach(share -> unlist(share.customerId(), staff));
        next.forEach(share -> list(share, staff));
    }

    private void list(Share share, @Nullable String staff) {
        var before = balances().shareOf(share.customerId());
        list.put(share);
        if (share.removed()) {
            // This customer has an order. The email about a revoked offer would say that nothing
            // is owed.
            if (before != null && !before.removed()) {
                list.log(Action.UNLISTED, share.customerId(), 0, staff);
            }
        } else if (before == null || before.removed() || before.quantity() != share.quantity()) {
            list.log(Action.LISTED, share.customerId(), share.quantity(), staff);
            offer(share);
            if (before != null && before.requested() != share.requested()) {
                list.log(Action.REQUESTED, share.customerId(), share.requested(), staff);
            }
        }
    }

    /// A manual grant fulfils the open part of the customer's request first.
    private void countAgainstRequest(CustomerId customer, int given, String staff) {
        var share = Objects.requireNonNull(balances().shareOf(customer));
        int fulfilled =
                Math.min(given, share.requested() - balances().drawn(customer, Action.GRANTED));
        if (fulfilled > 0) {
            list.put(share.withRequested(share.requested() - fulfilled));
            list.log(Action.REQUESTED, customer, share.requested() - fulfilled, staff);
        }
    }

    private void unlist(CustomerId customer, String staff) {
        list.remove(customer);
        list.log(Action.UNLISTED, customer, 0, staff);
        revokeOffer(customer);
    }

    private void revokeOffer(CustomerId customer) {
        if (areOffersSent()) {
            emails().revoke(customer);
        }
    }

    /// Returns why staff cannot grant these units. It needs no lock, so responses use it too.
    public static Optional<SaleRejection> checkGrant(
            Sale allocation, AllocationBalances balances, int quantity) {
        if (allocation.cancellation() != null) {
            return SaleRejection.wrongStatus("The allocation was cancelled");
        }
        if (!allocation.status().hasUnits()) {
            return SaleRejection.wrongStatus("The allocation has no units");
        }
        int free = balances.free(allocation);
        return quantity > free
                ? Optional.of(new SaleRejection.TooFewUnits(quantity, free))
                : Optional.empty();
    }

    /// Grants units unless the customer has been granted some that the staff member has not seen
    /// (optimistic locking).
    ///
    /// @param grantedBefore the units of the customer's manual grants that the staff member knows
    ///   of
    public AllocationOrderResult grantOnce(
            CustomerId customer, int quantity, int grantedBefore, String staff) {
        int granted = balances().ordered(customer, Action.GRANTED_MANUALLY);
        return granted > grantedBefore
                ? new AllocationOrderResult.Rejected(new SaleRejection.GrantedMeanwhile(granted))
                : grantManually(customer, quantity, staff);
    }

    /// Places an order for a customer, of units that no share and no order has. That does not put
    /// the customer on the list.
    public AllocationOrderResult grantManually(CustomerId customer, int quantity, String staff) {
        var rejection = checkGrant(sale.current(), balances(), quantity);
        if (rejection.isPresent()) {
            return new AllocationOrderResult.Rejected(rejection.get());
        }
        if (balances().shareOf(customer) == null) {
            list.put(Share.of(customer, 0, 0).unlisted(balances().shares().size(), 0));
        }
        var draw = list.draw(sale.current(), Action.GRANTED_MANUALLY, customer, quantity, staff);
        countAgainstRequest(customer, quantity, staff);
        sale.closing().reconsiderKeptUnits();
        return new AllocationOrderResult.Placed(draw);
    }

    // The steps of the sale's life.

    /// An allocation needs its units from the start, because staff may grant some manually.
    @Override
    public Instant allotsAt() {
        return Instant.EPOCH;
    }

    @Override
    public void allotted() {
        list.log(Action.ALLOTTED, null, sale.plan.quantity(), null);
    }

    @Override
    public void grown(int moreUnits) {
        allotted();
    }

    /// Staff lower the shares first if the list has promised these units.
    @Override
    public Optional<SaleRejection> shrink(int fewerUnits) {
        if (fewerUnits > free()) {
            return Optional.of(new SaleRejection.LessThanPromised(sale.plan.quantity() - free()));
        }
        list.log(Action.ALLOTTED, null, sale.plan.quantity() - fewerUnits, null);
        return Optional.empty();
    }

    /// Units that an order has leave the plan when that order has ended.
    @Override
    public int lose(int units) {
        if (!sale.status.isOver()) {
            lowerShares(units - free());
        }
        int lost = Math.clamp(free(), 0, units);
        if (lost > 0) {
            list.log(Action.ALLOTTED, null, sale.plan.quantity() - lost, null);
        }
        return lost;
    }

    /// Takes units that are not ordered from declined shares, and then from the end of the list.
    private void lowerShares(int units) {
        int needed = units;
        var shares = new ArrayList<>(balances().shares().reversed());
        shares.sort(Comparator.comparing(it -> !it.declined() && !it.isFormerCustomer()));
        for (var share : shares) {
            int fewer =
                    Math.min(
                            needed,
                            share.quantity() - balances().drawn(share.customerId(), Action.TAKEN));
            if (fewer > 0) {
                list(share.without(fewer), null);
                needed -= fewer;
            }
        }
    }

    /// Moves the end by the closed days since the offers were sent, or since now if they are about
    /// to be. Customers who have not decided get their offer again, with the new end.
    @Override
    public void skipClosedDays() {
        var closed = sale.context.closedDays();
        var since = Objects.requireNonNullElse(sale.offers.countFrom(), firstOfferedAt());
        if (sale.now.isBefore(sale.plan.startsAt()) || !closed.lastEnd().isAfter(since)) {
            return;
        }
        var end = closed.postpone(sale.plan.endsAt(), since);
        for (var item : sale.offer.items()) {
            item.offers = item.offers.withCountFrom(closed.lastEnd());
            if (end.isAfter(item.plan.endsAt())) {
                item.list().setPlan(item.plan.between(item.plan.startsAt(), end));
                item.list().notifyOfLaterEnd();
            }
        }
    }

    /// Returns the current time if no wine has been offered yet.
    private Instant firstOfferedAt() {
        return sale.offer.items().stream()
                .map(it -> Objects.requireNonNullElse(it.offers.sentAt(), sale.now))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public Instant runDueSteps() {
        if (sale.offers.sentAt() == null) {
            if (sale.now.isBefore(sale.plan.startsAt())) {
                return sale.plan.startsAt();
            }
            if (isAnotherWinePending()) {
                return sale.now.plus(SaleTimes.RETURN_INTERVAL);
            }
            sendFirstOffers();
            emails().offerAllWines();
        }
        if (!sale.offers.reminded() && !sale.now.isBefore(reminderTime())) {
            setReminded(true);
            emails().remind();
        }
        return sale.offers.reminded() ? sale.plan.endsAt() : reminderTime();
    }

    /// The offers wait for product-service's reply about each wine, so that one email names all.
    /// They do not wait for a wine that is known to lack bottles.
    private boolean isAnotherWinePending() {
        return sale.offer.items().stream()
                .anyMatch(it ->
                        it.status.compareTo(SaleStatus.OPEN) < 0 && it.current().missing() == 0);
    }

    void sendFirstOffers() {
        if (sale.status == SaleStatus.OPEN && sale.offers.sentAt() == null) {
            sale.offers = sale.offers.withSentAt(sale.now);
            list.log(Action.OPENED, null, balances().listed(), null);
            balances().shares().forEach(this::offer);
        }
    }

    /// Sends these customers their offers again, because the first ones were lost.
    public void resendOffers(Set<CustomerId> customers) {
        if (!sale.isOver()) {
            balances().shares().stream()
                    .filter(it -> customers.contains(it.customerId()))
                    .forEach(this::offer);
        }
    }

    private void offer(Share share) {
        if (areOffersSent() && !share.removed()) {
            emails().offer(share.customerId());
        }
    }

    private Instant reminderTime() {
        var end = sale.plan.endsAt();
        var half = Duration.between(firstOfferedAt(), end).dividedBy(2);
        return end.minus(Collections.min(List.of(half, REMINDER_LEAD)));
    }

    /// Returns the customers who can still take units of this wine, and have not declined them.
    Stream<CustomerId> undecided() {
        return areOffersSent() ? openShares().stream().map(Share::customerId) : Stream.empty();
    }

    void reminded(CustomerId customer, int quantity) {
        list.log(Action.REMINDED, customer, quantity, null);
    }

    @Override
    public Optional<SaleRejection> checkChangeTo(SalePlan next) {
        var plan = sale.plan;
        boolean keepsOffers =
                next.name().equals(plan.name())
                        && next.startsAt().equals(plan.startsAt())
                        && !next.endsAt().isBefore(plan.endsAt());
        if (areOffersSent() && !keepsOffers) {
            return SaleRejection.wrongStatus(
                    "The offers were sent: name and start stay, and the end can only be later");
        }
        int listed = balances().listed();
        return sale.status == SaleStatus.SCHEDULED && next.quantity() < listed
                ? Optional.of(new SaleRejection.TooFewUnits(listed, next.quantity()))
                : Optional.empty();
    }

    @Override
    public Optional<SaleRejection> adjustTo(SalePlan next) {
        boolean isMoved = !next.endsAt().equals(sale.plan.endsAt());
        setPlan(next.withQuantity(sale.plan.quantity()));
        if (isMoved) {
            notifyOfLaterEnd();
        }
        return Optional.empty();
    }

    /// Sends the offers again with the new end, before which customers are also reminded again.
    private void notifyOfLaterEnd() {
        setReminded(false);
        openShares().forEach(this::offer);
    }

    /// Returns the shares to which the end matters, because they have units left to take.
    private List<Share> openShares() {
        return balances().shares().stream()
                .filter(it -> !it.declined() && !it.removed() && !it.isFormerCustomer())
                .filter(it -> balances().remaining(it.customerId()) > 0)
                .toList();
    }

    @Override
    public Optional<SaleRejection> openNow() {
        setPlan(
                sale.plan.between(
                        SaleTimes.earlier(sale.plan.startsAt(), sale.now), sale.plan.endsAt()));
        return Optional.empty();
    }

    @Override
    public void closeNow() {
        // Customers were promised more time. A cancellation has an email of its own.
        if (!sale.isOver() && sale.current().cancellation() == null) {
            openShares().forEach(it -> revokeOffer(it.customerId()));
        }
        var plan = sale.plan;
        setPlan(
                plan.between(
                        SaleTimes.earlier(plan.startsAt(), sale.now),
                        SaleTimes.earlier(plan.endsAt(), sale.now)));
    }

    @Override
    public boolean storesAdmissionsLater() {
        return false;
    }

    @Override
    public void settled() {
        list.log(Action.ENDED, null, free(), null);
    }

    /// The units of an unpaid order come back, and may then go to an allocation request.
    @Override
    public boolean awaitsOrders() {
        return !balances().isSettled();
    }

    @Override
    public int free() {
        return balances().free(sale.current());
    }

    @Override
    public void returned(int units) {
        list.log(Action.RETURNED, null, units, null);
    }

    @Override
    public Optional<SaleRejection> delete(String staff) {
        balances().shares().forEach(share -> unlist(share.customerId(), staff));
        return Optional.empty();
    }

    void grant(CustomerId customer, int quantity) {
        list.draw(sale.current(), Action.GRANTED, customer, quantity, null);
    }

    AllocationEmailCollector emails() {
        return sale.offer.listEmails;
    }

    boolean areOffersSent() {
        return sale.status == SaleStatus.OPEN && sale.offers.sentAt() != null;
    }

    private void setReminded(boolean reminded) {
        sale.offer.items().forEach(it -> it.offers = it.offers.withReminded(reminded));
    }

    /// An allocation shows its customers the times at which it really starts and ends.
    private void setPlan(SalePlan next) {
        sale.plan = next;
        sale.opensAt = next.startsAt();
    }
}
