package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.jobs.GaugePoller;
import com.winemall.starter.messaging.PollListener;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;

/// Number of waiting dead letters of each consumer. Reports 0, too, so that an alert can resolve.
class DeadLetterGauges {

    private final DeadLetterRepository deadLetterRepository;
    private final List<Tags> consumers;
    private final MultiGauge deadLetters;

    DeadLetterGauges(
            DeadLetterRepository deadLetterRepository,
            ObjectProvider<PollListener<?>> listeners,
            GaugePoller gauges,
            MeterRegistry meters) {
        this.deadLetterRepository = deadLetterRepository;
        this.consumers =
                listeners
                        .orderedStream()
                        .map(listener -> tags(listener.topic().name(), listener.name()))
                        .toList();
        this.deadLetters =
                MultiGauge.builder("winemall.dead.letters")
                        .description("dead letters that wait for an operator")
                        .register(meters);
        gauges.refresh(Duration.ofSeconds(5), this::count);
    }

    private void count() {
        Map<Tags, Long> waiting = new HashMap<>();
        consumers.forEach(consumer -> waiting.put(consumer, 0L));
        deadLetterRepository
                .waiting()
                .forEach(found ->
                        waiting.put(tags(found.topic(), found.consumer()), found.waiting()));
        List<Row<?>> rows =
                waiting.entrySet().stream()
                        .<Row<?>>map(entry -> Row.of(entry.getKey(), entry.getValue()))
                        .toList();
        deadLetters.register(rows, true);
    }

    private static Tags tags(String topic, String consumer) {
        return Tags.of("topic", topic, "consumer", consumer);
    }
}
