package com.winemall.order.sales.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.firstcome.batches.EntryApi.Decision;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.sales.core.ballot.Ballot;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotEntryRules;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.web.ActionGuard;
import com.winemall.order.sales.web.CustomerActionHandler;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.EntryView.EntryItem;
import com.winemall.order.sales.web.RequestActions;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// A customer's requests to a ballot.
@Component
public class BallotActionHandler implements CustomerActionHandler {

    private final EnterBallotHandler enterHandler;
    private final BallotRepository ballots;
    private final SaleFinder saleFinder;
    private final SaleProblemMapper problemMapper;
    private final BallotReceiptSigner receipts;
    private final SaleGate gate;
    private final PackSizeRepository packSizes;
    private final Clock clock;

    BallotActionHandler(
            EnterBallotHandler enterHandler,
            BallotRepository ballots,
            SaleFinder saleFinder,
            SaleProblemMapper problemMapper,
            BallotReceiptSigner receipts,
            SaleGate gate,
            PackSizeRepository packSizes,
            Clock clock) {
        this.enterHandler = enterHandler;
        this.ballots = ballots;
        this.saleFinder = saleFinder;
        this.problemMapper = problemMapper;
        this.receipts = receipts;
        this.gate = gate;
        this.packSizes = packSizes;
        this.clock = clock;
    }

    public List<Decision> enter(List<EnterSale> entries) {
        var rejections = enterHandler.handleAll(entries);
        return IntStream.range(0, entries.size())
                .<Decision>mapToObj(i ->
                        new Decision.Response(() -> {
                            var request = entries.get(i);
                            rejections
                                    .get(i)
                                    .ifPresent(rejection -> reject(request.sale(), rejection));
                            return ResponseEntity.accepted()
                                    .body(
                                            view(
                                                    request.offer(),
                                                    EnterBallotHandler.entryOf(request),
                                                    Ballot.NEW));
                        }))
                .toList();
    }

    @Override
    public EntryView entryOf(Sale ballot, Caller caller) {
        var rules = rulesOf(saleFinder.offer(ballot.id().value()));
        return view(rules.offer(), stored(ballot, caller.id()), rules.progress())
                .withLeave(
                        ActionGuard.decide(
                                () -> rules.checkOpen().ifPresent(it -> reject(ballot, it))));
    }

    @Override
    public void checkEntry(EnterSale entry) {
        rulesOf(entry.offer())
                .checkLargestEntry(packSizes::of)
                .ifPresent(it -> reject(entry.sale(), it));
    }

    private BallotEntryRules rulesOf(Offer offer) {
        return new BallotEntryRules(
                offer, ballots.recordsOf(offer.id()).progress(), clock.instant());
    }

    public String receiptOf(Sale ballot, Caller caller) {
        return receipts.ofEntry(saleFinder.offer(ballot.id().value()), stored(ballot, caller.id()));
    }

    /// @throws ProblemException if the customer has no entry
    BallotEntry stored(Sale ballot, CustomerId customer) {
        return ballots.entryOf(ballot.id(), customer)
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND,
                                "The entry does not exist, or was withdrawn"));
    }

    private EntryView view(Offer offer, BallotEntry entry, Ballot progress) {
        List<BallotLot> lots =
                progress.hasBeenDrawn()
                        ? ballots.lotsOf(offer.id(), entry.customerId())
                        : List.of();
        var items =
                IntStream.range(0, entry.units().size())
                        .filter(i -> entry.units().get(i) > 0)
                        .mapToObj(i -> item(offer.items().get(i), entry.units().get(i), lots))
                        .toList();
        var newest =
                lots.stream()
                        .flatMap(it -> Stream.ofNullable(it.orderId()))
                        .max(Comparator.comparing(OrderId::value));
        var withoutOrder =
                progress.hasBeenDrawn()
                        ? EntryView.Outcome.WAITLISTED
                        : EntryView.Outcome.IN_LOTTERY;
        return EntryView.inBallot(
                newest.isPresent() ? EntryView.Outcome.ADMITTED : withoutOrder,
                newest.orElse(null),
                entry,
                items,
                BallotTerms.of(offer).drawAt(),
                receipts.ofEntry(offer, entry));
    }

    private static EntryItem item(Sale item, int units, List<BallotLot> lots) {
        var wine = item.plan().productId();
        return lots.stream()
                .filter(it -> it.itemId().equals(item.id()))
                .map(it ->
                        new EntryItem(
                                wine,
                                units,
                                null,
                                it.place(),
                                it.orderId() == null ? 0 : it.granted(),
                                it.lost(item) == 0 ? null : Integer.valueOf(it.lost(item)),
                                it.orderId()))
                .findAny()
                .orElseGet(() -> EntryItem.of(wine, units, null));
    }

    @Override
    public void leave(Sale ballot, Caller caller) {
        enterHandler
                .cancel(ballot.id(), caller.id())
                .ifPresent(rejection -> reject(ballot, rejection));
    }

    @Override
    public OwnAllocationRequest requestOf(Sale ballot, Caller caller) {
        return new OwnAllocationRequest(
                0,
                null,
                null,
                new RequestActions(
                        ActionGuard.decide(() -> request(ballot, caller, 1)),
                        ActionGuard.decide(() -> cancelRequest(ballot, caller))));
    }

    @Override
    public void request(Sale ballot, Caller caller, int quantity) {
        gate.requireForRequest(caller);
        cancelRequest(ballot, caller);
    }

    @Override
    public void cancelRequest(Sale ballot, Caller caller) {
        reject(ballot, new SaleRejection.WrongStatus("A ballot takes no requests"));
    }

    void reject(Sale ballot, SaleRejection rejection) {
        throw switch (rejection) {
            case SaleRejection.NotOpen(var startsAt) ->
                    new ProblemException(
                            SaleProblem.SALE_NOT_OPEN,
                            "The ballot takes no entries for one of these wines yet",
                            Map.of("startsAt", startsAt));
            case SaleRejection.Ended _ ->
                    new ProblemException(
                            SaleProblem.SALE_CLOSED,
                            "The time for entries has ended, or one of these wines was cancelled");
            case SaleRejection.NoShare _ -> SaleProblem.ineligible();
            default -> problemMapper.problem(ballot, rejection);
        };
    }
}
