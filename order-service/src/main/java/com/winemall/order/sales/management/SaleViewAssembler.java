package com.winemall.order.sales.management;

import com.winemall.contracts.Bottles;
import com.winemall.firstcome.pool.PoolView;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.sales.allocation.AllocationRepository;
import com.winemall.order.sales.ballot.PublishedBallotCache;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.web.SaleView;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns sales into responses.
@Component
class SaleViewAssembler {

    /// The view is pushed to every open page, so it has to stay small.
    private static final int TOTALS_MAX = 24;

    private final PublishedBallotCache ballots;
    private final PoolService pools;
    private final LotteryRepository lotteries;
    private final AllocationRepository allocations;
    private final CurrentSettings settings;
    private final Supplier<OrderSettings> orderSettings;
    private final Clock clock;

    SaleViewAssembler(
            PublishedBallotCache ballots,
            PoolService pools,
            LotteryRepository lotteries,
            AllocationRepository allocations,
            CurrentSettings settings,
            Supplier<OrderSettings> orderSettings,
            Clock clock) {
        this.ballots = ballots;
        this.pools = pools;
        this.lotteries = lotteries;
        this.allocations = allocations;
        this.settings = settings;
        this.orderSettings = orderSettings;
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
        var release =
                pool == null
                        ? SaleView.ofRelease(sale, lotteryHash, window, now)
                        : SaleView.ofOpenRelease(sale, pool, lotteryHash, window, now);
        return release.withTotals(totalsOf(sale.plan()));
    }

    /// The page of a flash sale shows these without a quote, which would be a request per visitor.
    private @Nullable List<Long> totalsOf(SalePlan plan) {
        var price = plan.price();
        if (price == null) {
            return null;
        }
        var shop = orderSettings.get();
        var rate = shop.fulfilment().chargesDelivery(null) ? shop.domesticRate() : null;
        int limit =
                plan.tiers().stream()
                        .mapToInt(it -> Objects.requireNonNullElse(it.perCustomer(), 0))
                        .reduce(plan.perCustomer(), Math::max);
        return LongStream.rangeClosed(1, Math.min(limit, TOTALS_MAX))
                .map(units -> Math.multiplyExact(units, (long) price))
                .mapToObj(it -> rate == null ? it : it + rate.costOf(new Bottles(1), it))
                .toList();
    }
}
