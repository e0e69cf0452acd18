package com.winemall.gateway.routing;

import com.winemall.settings.http.GatewayErrorsReport;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/// Reports to notification-service while the condition of the alert `GatewayErrors` holds in this
/// instance. The gateway pushes it, because services do not call the gateway (ADR 27).
@Component
class ErrorRateJob {

    private static final Logger log = LoggerFactory.getLogger(ErrorRateJob.class);
    private static final Upstream NOTIFICATIONS =
            new Upstream(UpstreamService.NOTIFICATION_SERVICE, TimeoutProfile.LIVE);

    private final ServiceClient serviceClient;
    private final ErrorRate errorRate;
    private final boolean enabled;
    private Disposable reporting = Disposables.disposed();

    ErrorRateJob(ServiceClient serviceClient, MeterRegistry meters, Environment environment) {
        this.serviceClient = serviceClient;
        this.errorRate = new ErrorRate(meters);
        this.enabled = environment.getProperty("winemall.alerts.enabled", Boolean.class, true);
    }

    @PostConstruct
    void start() {
        if (enabled) {
            reporting =
                    Mono.delay(GatewayErrorsReport.INTERVAL)
                            .filter(_ -> errorRate.sampleIsHigh())
                            .flatMap(_ -> report())
                            .doOnError(failure ->
                                    log.atWarn()
                                            .addKeyValue("reason", failure.toString())
                                            .log("failed to report the high error rate"))
                            .onErrorComplete()
                            .repeat()
                            .subscribe();
        }
    }

    @PreDestroy
    void stop() {
        reporting.dispose();
    }

    private Mono<ServiceClient.Response> report() {
        return serviceClient.post(NOTIFICATIONS, GatewayErrorsReport.PATH, Map.of(), new byte[0]);
    }

    /// The share of 5xx responses among the admitted requests, in a sliding window.
    static final class ErrorRate {

        private static final double RATIO_MAX = 0.01;

        /// One minute. That is half of the rule's `for`, so the errors of a short restart have left
        /// the window before the alert would fire.
        private static final int SAMPLES_MAX = 4;

        private final MeterRegistry meters;
        private final Deque<Totals> samples = new ArrayDeque<>(List.of(new Totals(0, 0)));

        ErrorRate(MeterRegistry meters) {
            this.meters = meters;
        }

        /// Advances the window by one sample, and returns whether the rate in it is too high.
        synchronized boolean sampleIsHigh() {
            var latest = totals();
            var oldest = samples.size() < SAMPLES_MAX ? samples.getFirst() : samples.removeFirst();
            samples.addLast(latest);
            return latest.errors() - oldest.errors()
                    > RATIO_MAX * (latest.requests() - oldest.requests());
        }

        /// Excludes the uptime URL: it returns 503 during this alert, and would keep it firing.
        private Totals totals() {
            long requests = 0;
            long errors = 0;
            for (var timer :
                    meters.find("http.server.requests").tag("backpressure", "false").timers()) {
                if (!Routes.UPTIME.equals(timer.getId().getTag("uri"))) {
                    long count = timer.count();
                    var status = timer.getId().getTag("status");
                    requests += count;
                    errors += status != null && status.startsWith("5") ? count : 0;
                }
            }
            return new Totals(requests, errors);
        }

        private record Totals(long requests, long errors) {}
    }
}
