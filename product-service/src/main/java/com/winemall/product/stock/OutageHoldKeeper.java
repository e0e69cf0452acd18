package com.winemall.product.stock;

import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.database.dataloss.DataLossService;
import java.time.Clock;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Keeps the holds that ran out while this service was down, until order-service has had time to
/// extend them. Otherwise the first sweep would give their units to backorders (ADR 4).
@Component
public class OutageHoldKeeper extends LoadedAtStart {

    /// A shorter gap between heartbeats is a rolling restart, or within a hold's margin.
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(15);

    private static final Duration KEPT_FOR = Duration.ofMinutes(5);

    private final StockRepository stocks;
    private final DataLossService dataLosses;
    private final Clock clock;

    OutageHoldKeeper(StockRepository stocks, DataLossService dataLosses, Clock clock) {
        this.stocks = stocks;
        this.dataLosses = dataLosses;
        this.clock = clock;
    }

    @Override
    protected void load() {
        keepHoldsAfter(dataLosses.downtimeBeforeStart());
    }

    public void keepHoldsAfter(Duration downtime) {
        if (downtime.compareTo(OUTAGE_MIN) >= 0) {
            var now = clock.instant();
            stocks.keepHolds(now.minus(downtime), now.plus(KEPT_FOR));
        }
    }
}
