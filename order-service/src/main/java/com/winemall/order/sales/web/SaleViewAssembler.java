package com.winemall.order.sales.web;

import com.winemall.firstcome.pool.PoolView;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.order.sales.AllocationRepository;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRefusal;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns sales, and the outcomes of commands to them, into responses.
@Component
public class SaleViewAssembler {

    private static final Problem OVER_ALLOCATED =
            new Problem("OVER_ALLOCATED", 409, "The allocation has too few units for this");

    private final PublishedBallotCache ballots;
    private final PoolService pools;
    private final LotteryRepository lotteries;
    private final AllocationRepository allocations;
    private final CurrentSettings settings;
    private final Clock clock;

    SaleViewAssembler(
            PublishedBallotCache ballots,
            PoolService pools,
            LotteryRepository lotteries,
            AllocationRepository allocations,
            CurrentSettings settings,
            Clock clock) {
        this.ballots = ballots;
        this.pools = pools;
        this.lotteries = lotteries;
        this.allocations = allocations;
        this.settings = settings;
        this.clock = clock;
    }

    SaleView of(Offer offer) {
        return SaleView.ofOffer(offer, of(offer.items()), ballots.viewOf(offer, clock.instant()));
    }

    /// Reads all pools at once.
    List<SaleView> ofOffers(List<Offer> offers) {
        var items =
                of(offers.stream().flatMap(it -> it.items().stream()).toList()).stream()
                        .collect(Collectors.toMap(SaleView::id, it -> it));
        return offers.stream()
                .map(offer ->
                        SaleView.ofOffer(
                                offer,
                                offer.items().stream().map(Sale::id).map(items::get).toList(),
                                ballots.viewOf(offer, clock.instant())))
                .toList();
    }

    /// Shows one item as if it were sold alone.
    SaleView of(Sale sale) {
        return of(List.of(sale)).getFirst();
    }

    /// Reads all pools at once.
    List<SaleView> of(List<Sale> sales) {
        var open =
                pools.findAll(
                        sales.stream()
                                .filter(sale ->
                                        sale.isRelease() && sale.status() == SaleStatus.OPEN)
                                .map(sale -> sale.id().value())
                                .toList());
        return sales.stream().map(sale -> of(sale, open.get(sale.id().value()))).toList();
    }

    private SaleView of(Sale sale, @Nullable PoolView pool) {
        var window = settings.get().timesToPay().unattendedPaymentWindow();
        var now = clock.instant();
        if (sale.isAllocation()) {
            return SaleView.ofAllocation(
                    sale, () -> allocations.unitsInOrders(sale.id()), window, now);
        }
        var lotteryHash = lotteries.hashOf(sale.item().offerId().value());
        if (sale.isBallot()) {
            return SaleView.ofBallot(
                    sale, () -> ballots.unitsInOrders(sale), lotteryHash, window, now);
        }
        return pool == null
                ? SaleView.ofRelease(sale, lotteryHash, window, now)
                : SaleView.ofOpenRelease(sale, pool, lotteryHash, window, now);
    }

    /// Returns the sale after a command that was carried out.
    ///
    /// @throws ProblemException if there is no such sale, or the command was rejected
    public Sale done(UUID id, Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(() -> SaleProblem.notFound(id))) {
            case Outcome.Done(var sale) -> sale;
            case Outcome.Refused(var sale, var why) -> throw problem(sale, why);
            case Outcome.NotEnoughStock(var available) ->
                    throw new ProblemException(
                            SaleProblem.NOT_ENOUGH_STOCK,
                            "The sale can have %d units in all".formatted(available),
                            Map.of("available", available));
            case Outcome.NoAnswer _ ->
                    throw new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "product-service has not replied yet; the sale gets its units when it does");
        };
    }

    /// @throws ProblemException if no order was placed
    public AllocationOrder placed(Sale sale, AllocationOrderResult placing) {
        return switch (placing) {
            case AllocationOrderResult.Placed(var draw) -> draw;
            case AllocationOrderResult.Refused(var why) -> throw problem(sale, why);
        };
    }

    public ProblemException problem(Sale sale, SaleRefusal refusal) {
        return switch (refusal) {
            case SaleRefusal.WrongStatus(var what) -> {
                var status = of(sale).status();
                yield new ProblemException(
                        SaleProblem.WRONG_STATUS,
                        what,
                        !sale.isAllocation()
                                ? Map.of("saleStatus", status)
                                : Map.of(
                                        "saleStatus",
                                        status,
                                        "allocationStatus",
                                        AllocationStatus.of(sale)));
            }
            case SaleRefusal.HasCustomers _ ->
                    new ProblemException(
                            SaleProblem.SALE_HAS_CUSTOMERS, "Close it or cancel it instead");
            case SaleRefusal.StillOpen _ ->
                    new ProblemException(
                            SaleProblem.SALE_STILL_OPEN, "Close it, and try again in a moment");
            case SaleRefusal.IsTargetRelease _ ->
                    new ProblemException(
                            SaleProblem.SALE_IS_TARGET_RELEASE,
                            "Choose another leftover for the allocation first");
            case SaleRefusal.NotOpen(var startsAt) ->
                    new ProblemException(
                            SaleProblem.SALE_NOT_OPEN,
                            "The offers have not been sent yet",
                            Map.of("startsAt", startsAt));
            case SaleRefusal.Ended(var endsAt) ->
                    new ProblemException(
                            SaleProblem.SALE_CLOSED, "The time to decide ended at " + endsAt);
            case SaleRefusal.NoShare _ ->
                    new ProblemException(
                            SaleProblem.INELIGIBLE, "You have no share in this allocation");
            case SaleRefusal.TakenBefore(var orderId) ->
                    new ProblemException(
                            SaleProblem.ALREADY_ENTERED,
                            "You have taken your whole share, or have an unpaid order of it",
                            Map.of("orderId", orderId));
            case SaleRefusal.MoreThanTheShare(var wine, var left) ->
                    ProblemException.invalid(
                            "quantity",
                            "must be at most "
                                    + left
                                    + (wine.equals(sale.plan().productId())
                                            ? ""
                                            : " for the wine " + wine));
            case SaleRefusal.FewerThanTheMinimum(var bottles) -> SaleProblem.belowMinimum(bottles);
            case SaleRefusal.NotBackYet _ ->
                    new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "Your last order is still being cancelled; try again in a moment");
            case SaleRefusal.KeyReused _ ->
                    new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case SaleRefusal.TooFewUnits(var wanted, var available) ->
                    new ProblemException(
                            OVER_ALLOCATED,
                            "This needs %d units, and %d are available"
                                    .formatted(wanted, available),
                            Map.of("available", available, "productId", sale.plan().productId()));
            case SaleRefusal.LessThanPromised(var promised) ->
                    new ProblemException(
                            SaleProblem.UNITS_PROMISED,
                            "The sale has promised %d units. Cancel orders or lower shares first"
                                    .formatted(promised),
                            Map.of("promised", promised));
            case SaleRefusal.AgainstEntrants(var term, var what) ->
                    new ProblemException(SaleProblem.TERMS_PROMISED, what, Map.of("term", term));
            case SaleRefusal.LessThanTaken(_, var taken) ->
                    ProblemException.invalid("quantity", "must be at least " + taken);
            case SaleRefusal.RequestGranted _ ->
                    new ProblemException(
                            SaleProblem.ALLOCATION_REQUEST_GRANTED, "Cancel the order instead");
        };
    }
}
