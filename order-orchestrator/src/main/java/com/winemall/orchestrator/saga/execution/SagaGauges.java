package com.winemall.orchestrator.saga.execution;

import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Group;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.springframework.stereotype.Component;

/// Gauges for in-flight sagas.
@Component
class SagaGauges {

    private final SagaQueryRepository queries;
    private final Clock clock;
    private final MultiGauge open;
    private final MultiGauge oldest;
    private final MultiGauge stuck;

    SagaGauges(SagaQueryRepository queries, Clock clock, GaugePoller gauges, MeterRegistry meters) {
        this.queries = queries;
        this.clock = clock;
        this.open =
                MultiGauge.builder("winemall.sagas.open")
                        .description("sagas that have not ended, by state")
                        .register(meters);
        this.oldest =
                MultiGauge.builder("winemall.sagas.oldest.age")
                        .description("age of the oldest open saga, by state")
                        .baseUnit("seconds")
                        .register(meters);
        this.stuck =
                MultiGauge.builder("winemall.sagas.stuck")
                        .description("stuck sagas, by what they wait for")
                        .register(meters);
        gauges.refresh(GaugePoller.INTERVAL, this::count);
    }

    /// States without sagas are reported as 0: an alert ends only if its metric still exists.
    private void count() {
        Map<String, Double> sagas = new HashMap<>();
        Map<String, Double> ages = new HashMap<>();
        Map<String, Double> waiting = new HashMap<>();
        for (var state : SagaState.values()) {
            if (!state.isEnded()) {
                sagas.put(state.name(), 0.0);
                ages.put(state.name(), 0.0);
            }
        }
        for (var reason : WaitingFor.values()) {
            waiting.put(reason.name(), 0.0);
        }
        var now = clock.instant();
        for (var group : queries.openSagas(now)) {
            var state = group.state().name();
            double age = Duration.between(group.oldest(), now).toMillis() / 1000.0;
            sagas.merge(state, (double) group.sagas(), Double::sum);
            ages.merge(state, age, Math::max);
            waiting.merge(waitingFor(group).name(), (double) group.stuck(), Double::sum);
        }
        publish(open, "state", sagas);
        publish(oldest, "state", ages);
        publish(stuck, "reason", waiting);
    }

    private static void publish(MultiGauge gauge, String tag, Map<String, Double> values) {
        gauge.register(
                values.entrySet().stream()
                        .<Row<?>>map(
                                value -> Row.of(Tags.of(tag, value.getKey()), value.getValue()))
                        .toList(),
                true);
    }

    private static WaitingFor waitingFor(Group group) {
        if (group.paused()) {
            return WaitingFor.PAUSED;
        }
        return switch (group.state()) {
            case ORDER_PENDING,
                    CHECK_STOCK,
                    AWAIT_STOCK,
                    COMMIT_STOCK,
                    ROLLBACK_COMMIT,
                    ROLLBACK_STOCK ->
                    WaitingFor.PRODUCT_SERVICE;
            case CHECK_COUPON, APPLY_COUPON, ROLLBACK_COUPON -> WaitingFor.COUPON_SERVICE;
            case ORDER_COMPLETED, ORDER_PAID, ORDER_CANCELED -> WaitingFor.ORDER_SERVICE;
        };
    }

    private enum WaitingFor {
        PRODUCT_SERVICE,
        COUPON_SERVICE,
        ORDER_SERVICE,
        PAUSED
    }
}
