package com.winemall.starter.monitoring;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.micrometer.core.instrument.Meter;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A rule of `deploy/monitoring/alerts.yaml` that the shop evaluates itself, for installations
/// without Prometheus (ADR 27). `AlertRuleTest` compares the two.
///
/// @param critical whether Prometheus would page an operator, and the uptime check fails
/// @param pendingFor the rule's `for`: how long the condition must hold before the alert fires
/// @param condition null if the rule is not evaluated from a service's meters
public record AlertRule(
        String name, boolean critical, Duration pendingFor, @Nullable Condition condition) {

    public static final AlertRule SERVICE_DOWN =
            new AlertRule("ServiceDown", true, ofMinutes(1), null);

    public static final AlertRule GATEWAY_ERRORS =
            new AlertRule("GatewayErrors", true, ofMinutes(2), null);

    public static final List<AlertRule> ALL =
            List.of(
                    SERVICE_DOWN,
                    GATEWAY_ERRORS,
                    critical(
                            "AuditInvariantBroken", ofMinutes(2), equal("winemall.audit.holds", 0)),
                    critical("PoolDrift", ofSeconds(10), above("winemall.pool.drift", 0)),
                    critical("DatabaseDataLoss", ZERO, above("winemall.database.data.loss", 0)),
                    critical(
                            "ClockSkew",
                            ofMinutes(1),
                            new Condition("winemall.clock.offset", Comparison.ABSOLUTE_ABOVE, 2)),
                    critical("RedisUnavailable", ofMinutes(1), equal("winemall.redis.up", 0)),
                    critical(
                            "SagasStuck",
                            ofMinutes(2),
                            above("winemall.sagas.stuck", 0).without("reason", "PAUSED")),
                    critical(
                            "SagaUndecidedForLong",
                            ZERO,
                            above("winemall.sagas.oldest.age", 300)
                                    .with("state", "ORDER_PENDING", "CHECK_STOCK", "APPLY_COUPON")),
                    critical("OutboxDelayed", ZERO, above("winemall.outbox.oldest.age", 60)),
                    critical("OutboxParked", ZERO, above("winemall.outbox.parked", 0)),
                    critical(
                            "PaymentsRetrying",
                            ofMinutes(1),
                            above("winemall.payment.retrying", 0)),
                    critical("PaymentsStuck", ZERO, above("winemall.payment.oldest.age", 60)),
                    critical(
                            "PaymentKeyRejected",
                            ZERO,
                            new Condition(
                                            "winemall.payment.key.rejected",
                                            Comparison.INCREASE_ABOVE,
                                            0)
                                    .within(ofMinutes(5))),
                    critical(
                            "PaymentProviderUnavailable",
                            ofMinutes(1),
                            equal("resilience4j.circuitbreaker.state", 1)
                                    .with("name", "payment-provider")
                                    .with("state", "open")
                                    .within(ofSeconds(30))),
                    critical(
                            "PaymentLedgerMismatch",
                            ofMinutes(2),
                            above("winemall.payment.differences", 0)),
                    critical("EmailSandbox", ZERO, above("winemall.email.account.sandbox", 0)),
                    new AlertRule(
                            "EmailAccountUnreadable",
                            false,
                            ofMinutes(15),
                            above("winemall.email.account.unreadable", 0)),
                    critical("BackupStale", ZERO, above("winemall.backup.stale", 0)),
                    new AlertRule(
                            "BackupNotOffSite",
                            false,
                            ofMinutes(10),
                            above("winemall.backup.off.site.missing", 0)),
                    critical(
                            "DiskFilling",
                            ZERO,
                            new Condition("winemall.disk.used.ratio", Comparison.AT_LEAST, 0.85)),
                    new AlertRule(
                            "DeadLettersWaiting",
                            false,
                            ofMinutes(1),
                            above("winemall.dead.letters", 0)));

    /// Returns empty for a rule that only a newer version knows.
    public static Optional<AlertRule> named(String name) {
        return ALL.stream().filter(rule -> rule.name.equals(name)).findAny();
    }

    private static AlertRule critical(String name, Duration pendingFor, Condition condition) {
        return new AlertRule(name, true, pendingFor, condition);
    }

    private static Condition above(String meter, double threshold) {
        return new Condition(meter, Comparison.ABOVE, threshold);
    }

    private static Condition equal(String meter, double value) {
        return new Condition(meter, Comparison.EQUAL, value);
    }

    /// Holds if any selected time series of a meter meets the threshold.
    ///
    /// @param range how long the condition still holds afterwards, like a range selector in PromQL
    @RecordBuilder
    public record Condition(
            String meter,
            Comparison comparison,
            double threshold,
            Predicate<Meter.Id> selector,
            Duration range)
            implements AlertRuleConditionBuilder.With {

        Condition(String meter, Comparison comparison, double threshold) {
            this(meter, comparison, threshold, _ -> true, ZERO);
        }

        Condition with(String tag, String... values) {
            return where(id -> Stream.of(values).anyMatch(value -> value.equals(id.getTag(tag))));
        }

        Condition without(String tag, String value) {
            return where(id -> !value.equals(id.getTag(tag)));
        }

        Condition within(Duration duration) {
            return withRange(duration);
        }

        private Condition where(Predicate<Meter.Id> also) {
            return withSelector(selector.and(also));
        }

        boolean isMetBy(double value, double previous) {
            return switch (comparison) {
                case ABOVE -> value > threshold;
                case AT_LEAST -> value >= threshold;
                case EQUAL -> value == threshold;
                case ABSOLUTE_ABOVE -> Math.abs(value) > threshold;
                case INCREASE_ABOVE -> value - previous > threshold;
            };
        }
    }

    public enum Comparison {
        ABOVE,
        AT_LEAST,
        EQUAL,
        ABSOLUTE_ABOVE,
        INCREASE_ABOVE
    }
}
