package com.winemall.starter.monitoring;

import com.winemall.starter.monitoring.AlertRule.Condition;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/// Compares this instance's meters with the [AlertRule] conditions. Like a scrape, it runs no
/// query. The caller needs a service key.
@Endpoint(id = "alerts")
@ConditionalOnAvailableEndpoint(endpoint = AlertEndpoint.class)
class AlertEndpoint implements AlertApi {

    private final MeterRegistry meters;
    private final Clock clock;
    private final Map<Meter.Id, Double> previousValues = new HashMap<>();
    private final Map<String, Instant> heldUntil = new HashMap<>();

    AlertEndpoint(MeterRegistry meters, Clock clock) {
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    @ReadOperation
    public synchronized ActiveAlerts active() {
        var now = clock.instant();
        List<String> names = new ArrayList<>();
        for (var rule : AlertRule.ALL) {
            var condition = rule.condition();
            if (condition != null && isMet(condition)) {
                heldUntil.put(rule.name(), now.plus(condition.range()));
                names.add(rule.name());
            } else if (now.isBefore(heldUntil.getOrDefault(rule.name(), now))) {
                names.add(rule.name());
            }
        }
        return new ActiveAlerts(names);
    }

    private boolean isMet(Condition condition) {
        boolean isMet = false;
        for (var meter : meters.find(condition.meter()).meters()) {
            if (condition.selector().test(meter.getId())) {
                double value = meter.measure().iterator().next().getValue();
                isMet |= condition.isMetBy(value, previousValues.getOrDefault(meter.getId(), 0.0));
                previousValues.put(meter.getId(), value);
            }
        }
        return isMet;
    }
}
