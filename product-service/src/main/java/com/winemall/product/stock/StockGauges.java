package com.winemall.product.stock;

import com.winemall.product.stock.StockRepository.Holds;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Metrics of holds and backorders.
@Component
class StockGauges {

    private final Clock clock;

    private final Supplier<Holds> latest;

    StockGauges(StockRepository stocks, Clock clock, GaugePoller gauges, MeterRegistry meters) {
        this.latest = gauges.poll(GaugePoller.INTERVAL, new Holds(0, 0, null), stocks::holds);
        this.clock = clock;
        Gauge.builder("winemall.stock.holds", () -> latest.get().held())
                .description("holds of orders that are not paid")
                .register(meters);

        Gauge.builder("winemall.stock.backorders", () -> latest.get().waiting())
                .description("backorders")
                .register(meters);
        Gauge.builder("winemall.stock.backorders.oldest.age", this::longestWait)
                .description("time since the first of them joined the backorder queue")
                .baseUnit("seconds")
                .register(meters);
    }

    private double longestWait() {
        var since = latest.get().waitingSince();
        return since == null ? 0 : Duration.between(since, clock.instant()).toMillis() / 1000.0;
    }
}
