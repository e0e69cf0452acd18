package com.winemall.notification.webhook;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.lookup.LookupClient;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.LeasedJob;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/// Finds the changes of stock and sales by comparing them with a snapshot. All changes between two
/// runs become one event, and neither an order nor a sale has to send a message for it. A topic is
/// read only while an endpoint wants it.
@Component
class SnapshotJob extends LeasedJob<SnapshotJob.Snapshot> {

    private static final Logger log = LoggerFactory.getLogger(SnapshotJob.class);

    /// The time between two comparisons, which is also their lease.
    static final Duration PERIOD = Duration.ofSeconds(10);

    private final LookupClient lookups;
    private final WebhookDeliveryRepository deliveries;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final JsonMapper json;
    private final IdGenerator ids;
    private final Clock clock;

    SnapshotJob(
            LookupClient lookups,
            WebhookDeliveryRepository deliveries,
            JdbcClient jdbc,
            TransactionOperations transaction,
            JsonMapper json,
            IdGenerator ids,
            Clock clock) {
        super("webhook-snapshots", 2, PERIOD, clock);
        this.lookups = lookups;
        this.deliveries = deliveries;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(2);
    }

    @Override
    public String dueCondition() {
        return """
        exists (select from webhook_snapshot
                where due_at <= :now
                  and (states is not null
                       or exists (select from webhook_endpoint where active and topic = any(topics))))
        """;
    }

    /// The snapshot of a topic that no endpoint wants is dropped, so that a later endpoint is not
    /// notified of old changes.
    @Override
    protected List<Snapshot> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        with due as materialized (
                            select topic, exists (select from webhook_endpoint
                                                  where active and topic = any(topics)) as subscribed
                            from webhook_snapshot
                            where due_at <= :now),
                        dropped as (
                            update webhook_snapshot
                            set states = null
                            where states is not null and topic in (select topic from due where not subscribed))
                        update webhook_snapshot
                        set due_at = :until
                        where topic = any(array(
                            select topic from webhook_snapshot
                            where due_at <= :now and topic in (select topic from due where subscribed)
                            limit :max
                            for update skip locked))
                        returning topic, states, due_at as leased_until
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.of(Snapshot.class))
                .list();
    }

    @Override
    protected Object idOf(Snapshot snapshot) {
        return snapshot.topic();
    }

    @Override
    protected void call(Snapshot snapshot) {
        try {
            if (snapshot.topic() == WebhookTopic.STOCK) {
                compare(snapshot, WebhookType.STOCK_CHANGED, lookups.stock());
            } else {
                compare(snapshot, WebhookType.SALE_CHANGED, lookups.recentSales());
            }
        } catch (ProblemException _) {
            // LookupClient has logged the cause.
            log.atWarn()
                    .addKeyValue("topic", snapshot.topic())
                    .log("changes for webhooks not read; retrying at the next run");
        }
    }

    /// Stores the new snapshot and its events in one transaction, unless another instance has taken
    /// the lease. The first snapshot has no events.
    void compare(Snapshot before, WebhookType type, List<? extends Record> present) {
        Map<String, Record> changed = new TreeMap<>();
        present.forEach(it -> changed.put(json.writeValueAsString(it), it));
        var states = String.join("\n", changed.keySet());
        if (states.equals(before.states())) {
            return;
        }
        Objects.requireNonNullElse(before.states(), states).lines().forEach(changed::remove);
        var events =
                changed.values().stream()
                        .map(it -> new WebhookEvent(ids.next(), type, clock.instant(), it))
                        .toList();
        transaction.executeWithoutResult(_ -> {
            int stored =
                    jdbc.sql(
                                    "update webhook_snapshot set states = ? where topic = ? and due_at = ?")
                            .param(states)
                            .param(before.topic().name())
                            .param(utc(before.leasedUntil()))
                            .update();
            if (stored == 1) {
                deliveries.store(events);
            }
        });
    }

    record Snapshot(WebhookTopic topic, @Nullable String states, Instant leasedUntil) {}
}
