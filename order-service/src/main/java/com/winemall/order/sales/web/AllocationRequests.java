package com.winemall.order.sales.web;

import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.batches.EntryApi.Decision;
import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.core.Draw;
import com.winemall.order.sales.core.Holdings;
import com.winemall.order.sales.core.LockedShare;
import com.winemall.order.sales.core.LogEntry;
import com.winemall.order.sales.core.Placing;
import com.winemall.order.sales.core.Refusal;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.entry.EnterSale;
import com.winemall.order.sales.entry.TakeSharesHandler;
import com.winemall.starter.age.AgeCheck;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// A customer's requests to an allocation. Each locks only the customer's own share.
@Component
class AllocationRequests implements CustomerRequests {

    private final TakeSharesHandler taking;
    private final SaleChanges changes;
    private final Sales sales;
    private final SaleViews views;
    private final AgeCheck age;
    private final Clock clock;

    AllocationRequests(
            TakeSharesHandler taking,
            SaleChanges changes,
            Sales sales,
            SaleViews views,
            AgeCheck age,
            Clock clock) {
        this.taking = taking;
        this.changes = changes;
        this.sales = sales;
        this.views = views;
        this.age = age;
        this.clock = clock;
    }

    /// Takes units of the customers' shares.
    List<Decision> enter(List<EnterSale> entries) {
        var allocation = entries.getFirst().sale();
        return taking.handleAll(entries).stream()
                .<Decision>map(placing -> new Decision.Answer(() -> answer(allocation, placing)))
                .toList();
    }

    private ResponseEntity<EntryView> answer(Sale allocation, Placing placing) {
        var draw = views.placed(allocation, placing);
        return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                .body(EntryView.of(draw));
    }

    /// Returns the customer's last order that has not ended.
    @Override
    public EntryView entryOf(Sale allocation, Caller caller) {
        return holdings(allocation, caller.id())
                .last(caller.id(), Draw::isLive)
                .map(EntryView::of)
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND,
                                "You have no order of this allocation"));
    }

    /// Declines the share.
    @Override
    public void leave(Sale allocation, Caller caller) {
        decide(allocation, caller, LockedShare::decline);
    }

    @Override
    public OwnWish wishOf(Sale allocation, Caller caller) {
        var own = holdings(allocation, caller.id());
        var share = own.shareOf(caller.id());
        var granted = own.last(caller.id(), it -> it.action() == LogEntry.Action.GRANTED);
        return new OwnWish(
                share == null ? 0 : share.wished(),
                granted.isEmpty() ? null : own.ordered(caller.id(), LogEntry.Action.GRANTED),
                granted.map(Draw::orderId).orElse(null));
    }

    /// A wish becomes an order without another request, so the customer has to pass the same checks
    /// as for ordering.
    @Override
    public void wish(Sale allocation, Caller caller, int quantity) {
        caller.requireConfirmedEmail();
        age.requireForOrdering(caller.adult(), "Identify yourself, then refresh your access token");
        decide(allocation, caller, share -> share.wish(quantity));
    }

    @Override
    public void withdrawWish(Sale allocation, Caller caller) {
        decide(allocation, caller, share -> share.wish(0));
    }

    private void decide(
            Sale allocation, Caller caller, Function<LockedShare, Optional<Refusal>> rule) {
        var refusal = change(allocation, caller.id(), rule);
        if (refusal.isPresent()) {
            throw views.problem(allocation, refusal.get());
        }
    }

    /// Applies a rule to the caller's share. Customers who have neither a share nor an order are
    /// refused before any lock is taken, so that they cannot make staff or the timer wait.
    private <R> R change(Sale allocation, CustomerId customer, Function<LockedShare, R> rule) {
        if (!holdings(allocation, customer).include(customer)) {
            throw views.problem(allocation, allocation.refusalWithoutShare(clock.instant()));
        }
        return changes.changeShare(allocation.id(), customer, rule)
                .orElseThrow(() -> SaleProblem.notFound(allocation.id().value()));
    }

    private Holdings holdings(Sale allocation, CustomerId customer) {
        return sales.recordsOf(allocation.id()).holdingsOf(customer);
    }
}
