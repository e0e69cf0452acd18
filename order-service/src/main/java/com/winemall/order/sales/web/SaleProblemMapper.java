package com.winemall.order.sales.web;

import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Turns the rejections of commands to sales into HTTP problems.
@Component
public class SaleProblemMapper {

    private static final Problem OVER_ALLOCATED =
            new Problem("OVER_ALLOCATED", 409, "The allocation has too few units for this");

    private final PoolService pools;
    private final Clock clock;

    SaleProblemMapper(PoolService pools, Clock clock) {
        this.pools = pools;
        this.clock = clock;
    }

    /// Returns the sale after a command that was carried out.
    ///
    /// @throws ProblemException if there is no such sale, or the command was rejected
    public Sale saleOrThrow(UUID id, Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(() -> SaleProblem.notFound(id))) {
            case Outcome.Done(var sale) -> sale;
            case Outcome.Rejected(var sale, var rejection) -> throw problem(sale, rejection);
            case Outcome.NotEnoughStock(var available) ->
                    throw new ProblemException(
                            SaleProblem.NOT_ENOUGH_STOCK,
                            "The sale can have %d units in all".formatted(available),
                            Map.of("available", available));
            case Outcome.ReplyPending _ ->
                    throw new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "product-service has not replied yet; the sale gets its units when it does");
        };
    }

    /// @throws ProblemException if no order was placed
    public AllocationOrder orderOrThrow(Sale sale, AllocationOrderResult result) {
        return switch (result) {
            case AllocationOrderResult.Placed(var draw) -> draw;
            case AllocationOrderResult.Rejected(var rejection) -> throw problem(sale, rejection);
        };
    }

    /// @throws ProblemException if a rule has rejected the request
    public void throwIfRejected(Sale sale, Optional<SaleRejection> rejection) {
        if (rejection.isPresent()) {
            throw problem(sale, rejection.get());
        }
    }

    public ProblemException problem(Sale sale, SaleRejection rejection) {
        return switch (rejection) {
            case SaleRejection.WrongStatus(var detail) -> {
                var status = statusOf(sale);
                yield new ProblemException(
                        SaleProblem.WRONG_STATUS,
                        detail,
                        !sale.isAllocation()
                                ? Map.of("saleStatus", status)
                                : Map.of(
                                        "saleStatus",
                                        status,
                                        "allocationStatus",
                                        AllocationStatus.of(sale)));
            }
            case SaleRejection.HasCustomers _ ->
                    new ProblemException(
                            SaleProblem.SALE_HAS_CUSTOMERS, "Close it or cancel it instead");
            case SaleRejection.StillOpen _ ->
                    new ProblemException(
                            SaleProblem.SALE_STILL_OPEN, "Close it, and try again in a moment");
            case SaleRejection.IsTargetRelease _ ->
                    new ProblemException(
                            SaleProblem.SALE_IS_TARGET_RELEASE,
                            "Choose another leftover for the allocation first");
            case SaleRejection.NotOpen(var startsAt) ->
                    new ProblemException(
                            SaleProblem.SALE_NOT_OPEN,
                            "The offers have not been sent yet",
                            Map.of("startsAt", startsAt));
            case SaleRejection.Ended(var endsAt) ->
                    new ProblemException(
                            SaleProblem.SALE_CLOSED, "The time to decide ended at " + endsAt);
            case SaleRejection.NoShare _ ->
                    new ProblemException(
                            SaleProblem.INELIGIBLE, "You have no share in this allocation");
            case SaleRejection.AlreadyOrdered(var orderId) ->
                    new ProblemException(
                            SaleProblem.ALREADY_ENTERED,
                            "You have taken your whole share, or have an unpaid order of it",
                            Map.of("orderId", orderId));
            case SaleRejection.MoreThanTheShare(var wine, var remaining) ->
                    ProblemException.invalid(
                            "quantity",
                            "must be at most "
                                    + remaining
                                    + (wine.equals(sale.plan().productId())
                                            ? ""
                                            : " for the wine " + wine));
            case SaleRejection.FewerThanTheMinimum(var bottles) ->
                    SaleProblem.belowMinimum(bottles);
            case SaleRejection.UnitsNotReleased _ ->
                    new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "Your last order is still being cancelled; try again in a moment");
            case SaleRejection.KeyReused _ ->
                    new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case SaleRejection.TooFewUnits(var requested, var available) ->
                    new ProblemException(
                            OVER_ALLOCATED,
                            "This needs %d units, and %d are available"
                                    .formatted(requested, available),
                            Map.of("available", available, "productId", sale.plan().productId()));
            case SaleRejection.LessThanPromised(var promised) ->
                    new ProblemException(
                            SaleProblem.UNITS_PROMISED,
                            "The sale has promised %d units. Cancel orders or lower shares first"
                                    .formatted(promised),
                            Map.of("promised", promised));
            case SaleRejection.AgainstEntrants(var term, var detail) ->
                    new ProblemException(SaleProblem.TERMS_PROMISED, detail, Map.of("term", term));
            case SaleRejection.LessThanTaken(_, var taken) ->
                    ProblemException.invalid("quantity", "must be at least " + taken);
            case SaleRejection.GrantedMeanwhile(var granted) ->
                    new ProblemException(
                            SaleProblem.GRANTED_MEANWHILE,
                            "The customer has %d manually granted units. Read the list again"
                                    .formatted(granted),
                            Map.of("grantedManually", granted));
            case SaleRejection.RequestGranted _ ->
                    new ProblemException(
                            SaleProblem.ALLOCATION_REQUEST_GRANTED, "Cancel the order instead");
        };
    }

    private SaleView.Status statusOf(Sale sale) {
        var id = sale.id().value();
        var pool =
                sale.isRelease() && sale.status() == SaleStatus.OPEN
                        ? pools.findAll(List.of(id)).get(id)
                        : null;
        return SaleView.statusOf(sale, pool, clock.instant());
    }
}
