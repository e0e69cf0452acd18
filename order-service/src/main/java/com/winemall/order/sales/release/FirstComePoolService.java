package com.winemall.order.sales.release;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.order.sales.core.sale.ReleasePoolService;
import com.winemall.order.sales.core.sale.Sale;
import java.time.Instant;
import java.util.Objects;
import org.springframework.stereotype.Component;

/// The pools of releases, as `com.winemall.firstcome` keeps them in PostgreSQL and Redis.
@Component
class FirstComePoolService implements ReleasePoolService {

    /// The number of entries that a release admits in a second, unless its plan sets a rate.
    /// Further entries wait in the entry queue.
    private static final int ARRIVALS_PER_SECOND = 2_000;

    private final PoolService pools;
    private final LotteryRepository lotteries;

    FirstComePoolService(PoolService pools, LotteryRepository lotteries) {
        this.pools = pools;
        this.lotteries = lotteries;
    }

    @Override
    public void prepare(SaleId release) {
        lotteries.create(release.value());
    }

    @Override
    public void open(Sale release) {
        var plan = release.plan();
        pools.open(
                new PoolTerms(
                        release.item().offerId().value(),
                        release.id().value(),
                        release.item().position(),
                        plan.quantity(),
                        release.tierSchedule().perCustomerMax(),
                        plan.hasWaitlist(),
                        Objects.requireNonNullElse(plan.arrivalsPerSecond(), ARRIVALS_PER_SECOND),
                        release.opensAt(),
                        plan.endsAt()));
    }

    @Override
    public void grow(SaleId release, int moreUnits) {
        pools.grow(release.value(), moreUnits);
    }

    @Override
    public boolean shrink(SaleId release, int fewerUnits) {
        return pools.shrink(release.value(), fewerUnits);
    }

    @Override
    public boolean cut(SaleId release, int fewerUnits) {
        return pools.cut(release.value(), fewerUnits);
    }

    @Override
    public int takenUnits(SaleId release) {
        return Math.toIntExact(pools.takenUnits(release.value()));
    }

    @Override
    public boolean closeAt(SaleId release, Instant end) {
        return pools.closeAt(release.value(), end);
    }

    @Override
    public void close(SaleId release) {
        pools.close(release.value());
    }

    @Override
    public boolean isPaused(SaleId release) {
        return pools.find(release.value())
                .filter(pool -> pool.state() == PoolState.PAUSED)
                .isPresent();
    }
}
