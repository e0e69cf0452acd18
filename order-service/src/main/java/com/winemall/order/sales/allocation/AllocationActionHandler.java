package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.firstcome.batches.EntryApi.Decision;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.order.sales.web.CustomerActionHandler;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.EntryView.EntryItem;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// A customer's requests to an allocation. Each locks only the customer's own share.
@Component
public class AllocationActionHandler implements CustomerActionHandler {

    private final TakeSharesHandler takeHandler;
    private final SaleChangeService saleChanges;
    private final SaleRepository sales;
    private final SaleProblemMapper problemMapper;
    private final Clock clock;
    private final SaleGate gate;
    private final ShareActionAssembler actions;

    AllocationActionHandler(
            TakeSharesHandler takeHandler,
            SaleChangeService saleChanges,
            SaleRepository sales,
            SaleProblemMapper problemMapper,
            Clock clock,
            SaleGate gate,
            ShareActionAssembler actions) {
        this.takeHandler = takeHandler;
        this.saleChanges = saleChanges;
        this.sales = sales;
        this.problemMapper = problemMapper;
        this.clock = clock;
        this.gate = gate;
        this.actions = actions;
    }

    /// Takes units of the customers' shares.
    public List<Decision> enter(List<EnterSale> entries) {
        var results = takeHandler.handleAll(entries);
        return IntStream.range(0, entries.size())
                .<Decision>mapToObj(i ->
                        new Decision.Response(() -> toResponse(entries.get(i), results.get(i))))
                .toList();
    }

    private ResponseEntity<EntryView> toResponse(EnterSale entry, AllocationOrderResult result) {
        var draw = problemMapper.orderOrThrow(entry.sale(), result);
        var items =
                entry.offer().items().stream()
                        .filter(it -> entry.quantityOf(it) > 0)
                        .map(it ->
                                EntryItem.of(
                                        it.plan().productId(),
                                        entry.quantityOf(it),
                                        draw.orderId()))
                        .toList();
        return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                .body(EntryView.inAllocation(draw).withItems(items));
    }

    /// Returns the customer's last order that has not ended, and the last one of each wine.
    @Override
    public EntryView entryOf(Sale allocation, Caller caller) {
        List<AllocationOrder> draws = new ArrayList<>();
        List<EntryItem> items = new ArrayList<>();
        var offer = offerOf(allocation);
        var balances = sales.balancesOf(offer, caller.id());
        for (var item : offer.items()) {
            balances.apply(item)
                    .last(caller.id(), it -> it.isLive() && it.quantity() > 0)
                    .ifPresent(draw -> {
                        draws.add(draw);
                        items.add(
                                EntryItem.of(
                                        item.plan().productId(), draw.quantity(), draw.orderId()));
                    });
        }
        return draws.stream()
                .max(Comparator.comparing(it -> it.orderId().value()))
                .map(last ->
                        EntryView.inAllocation(last)
                                .withItems(items)
                                .withLeave(
                                        actions.decline(
                                                allocation,
                                                actions.rulesOf(offer, caller.id(), balances))))
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND,
                                "You have no order of this allocation"));
    }

    @Override
    public void checkEntry(EnterSale entry) {
        var offer = offerOf(entry.sale());
        var rules =
                actions.rulesOf(
                        offer, entry.customerId(), sales.balancesOf(offer, entry.customerId()));
        problemMapper.throwIfRejected(entry.sale(), rules.checkOrder());
    }

    /// Declines the share.
    @Override
    public void leave(Sale allocation, Caller caller) {
        decide(allocation, caller, LockedShare::decline);
    }

    @Override
    public void leaveItem(Sale item, Caller caller) {
        decide(item, caller, share -> share.declineItem(item.id()));
    }

    @Override
    public OwnAllocationRequest requestOf(Sale allocation, Caller caller) {
        var offer = offerOf(allocation);
        var ofItems = sales.balancesOf(offer, caller.id());
        var balances = ofItems.apply(allocation);
        var share = balances.shareOf(caller.id());
        var granted =
                balances.last(caller.id(), it -> it.action() == AllocationLogEntry.Action.GRANTED);
        return new OwnAllocationRequest(
                share == null ? 0 : share.requested(),
                granted.isEmpty()
                        ? null
                        : balances.ordered(caller.id(), AllocationLogEntry.Action.GRANTED),
                granted.map(AllocationOrder::orderId).orElse(null),
                actions.request(allocation, actions.rulesOf(offer, caller.id(), ofItems), caller));
    }

    @Override
    public void request(Sale allocation, Caller caller, int quantity) {
        gate.requireForRequestBeyondShare(caller);
        decide(allocation, caller, share -> share.request(allocation.id(), quantity));
    }

    @Override
    public void cancelRequest(Sale allocation, Caller caller) {
        decide(allocation, caller, share -> share.request(allocation.id(), 0));
    }

    private void decide(
            Sale allocation, Caller caller, Function<LockedShare, Optional<SaleRejection>> rule) {
        problemMapper.throwIfRejected(allocation, change(allocation, caller.id(), rule));
    }

    /// Applies a rule to the caller's share. Customers who have neither a share nor an order are
    /// rejected before any lock is taken, so that they cannot make staff or the polling job wait.
    private <R> R change(Sale allocation, CustomerId customer, Function<LockedShare, R> rule) {
        var offer = offerOf(allocation);
        if (offer.items().stream().noneMatch(it -> balances(it, customer).include(customer))) {
            throw problemMapper.problem(allocation, offer.rejectionWithoutShare(clock.instant()));
        }
        return saleChanges
                .changeShare(offer.id(), customer, rule)
                .orElseThrow(() -> SaleProblem.notFound(offer.id().value()));
    }

    private Offer offerOf(Sale item) {
        return sales.findOffer(item.item().offerId()).orElseThrow();
    }

    private AllocationBalances balances(Sale allocation, CustomerId customer) {
        return sales.recordsOf(allocation.id()).balancesOf(customer);
    }
}
