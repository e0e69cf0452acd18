package com.winemall.notification.webhook;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// The stored events of each endpoint.
@Component
class WebhookDeliveryRepository implements RetentionPolicyProvider {

    static final Duration RETRY_PERIOD = Duration.ofDays(5);
    static final Duration RETENTION = Duration.ofDays(30);

    private static final String SELECT =
            """
            select id, type, body, status, created_at, attempts, attempted_at, last_result, http_status
            from webhook_delivery
            """;

    private static final RowMapper<WebhookDelivery> DELIVERY =
            RecordMapper.of(WebhookDelivery.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Clock clock;

    WebhookDeliveryRepository(JdbcClient jdbc, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.clock = clock;
    }

    /// Stores the events for all endpoints that want them, with one statement. The row of a
    /// delivery is what keeps it from being stored twice, so an event is skipped if its row may
    /// have been deleted.
    void store(List<WebhookEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        var now = clock.instant();
        jdbc.sql(
                        """
                        insert into webhook_delivery (endpoint_id, id, type, body, created_at, queued_at, due_at)
                        select e.id, event.id, event.type, event.body, :now, :now, :now
                        from unnest(:ids::uuid[], :topics::text[], :types::text[], :bodies::text[], :times::timestamptz[])
                             with ordinality as event (id, topic, type, body, at, position)
                        join webhook_endpoint e on e.active and event.topic = any(e.topics)
                        where event.at >= greatest(e.created_at, :oldest)
                        order by event.position, e.id
                        on conflict do nothing
                        """)
                .param("now", utc(now))
                .param("oldest", utc(now.minus(RETENTION)))
                .param("ids", texts(events, WebhookEvent::id))
                .param("topics", texts(events, it -> it.type().topic))
                .param("types", texts(events, it -> it.type().wireName))
                .param("bodies", texts(events, this::bodyOf))
                .param("times", texts(events, WebhookEvent::at))
                .update();
    }

    /// Stores a test, which is sent before the waiting events.
    void storeTest(UUID endpoint, UUID id) {
        var test =
                new WebhookEvent(
                        id,
                        WebhookType.WEBHOOK_TEST,
                        clock.instant(),
                        new WebhookEvent.AboutTest(endpoint));
        jdbc.sql(
                        """
                        insert into webhook_delivery (endpoint_id, id, type, body, created_at, queued_at, due_at)
                        values (:endpoint, :id, :type, :body, :now, :now, 'epoch')
                        """)
                .param("endpoint", endpoint)
                .param("id", id)
                .param("type", test.type().wireName)
                .param("body", bodyOf(test))
                .param("now", utc(test.at()))
                .update();
    }

    private String bodyOf(WebhookEvent event) {
        return json.writeValueAsString(
                new Body(event.type().wireName, event.at(), event.subject()));
    }

    /// First attempts come first, so that events which an endpoint keeps rejecting do not hold up
    /// new ones.
    List<WebhookDelivery> due(UUID endpoint, int max) {
        return jdbc.sql(
                        SELECT
                                + """
                                where endpoint_id = :endpoint and status = 'PENDING' and due_at <= :now
                                order by attempts, due_at, seq
                                limit :max
                                """)
                .param("endpoint", endpoint)
                .param("now", utc(clock.instant()))
                .param("max", max)
                .query(DELIVERY)
                .list();
    }

    /// @param retryAt when the delivery is due again if the attempt has failed
    void record(UUID endpoint, UUID id, Attempt attempt, Instant retryAt) {
        jdbc.sql(
                        """
                        update webhook_delivery
                        set status = case when :result = 'ACCEPTED' then 'DELIVERED' else status end,
                            attempts = attempts + 1, attempted_at = :now, due_at = :retryAt,
                            last_result = :result, http_status = :httpStatus::integer
                        where endpoint_id = :endpoint and id = :id
                        """)
                .param("endpoint", endpoint)
                .param("id", id)
                .param("result", attempt.result().name())
                .param("httpStatus", attempt.httpStatus())
                .param("now", utc(clock.instant()))
                .param("retryAt", utc(retryAt))
                .update();
    }

    /// Sends one delivery again, before the waiting ones.
    void resend(UUID endpoint, UUID id) {
        jdbc.sql(
                        """
                        update webhook_delivery
                        set status = 'PENDING', attempts = 0, queued_at = :now, due_at = 'epoch'
                        where endpoint_id = :endpoint and id = :id
                        """)
                .param("endpoint", endpoint)
                .param("id", id)
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Makes all deliveries due that have failed or wait for a retry.
    void resendMissing(UUID endpoint) {
        jdbc.sql(
                        """
                        update webhook_delivery
                        set status = 'PENDING', attempts = 0, queued_at = :now, due_at = created_at
                        where endpoint_id = :endpoint
                          and (status = 'FAILED' or status = 'PENDING' and attempts > 0)
                        """)
                .param("endpoint", endpoint)
                .param("now", utc(clock.instant()))
                .update();
    }

    Optional<WebhookDelivery> find(UUID endpoint, UUID id) {
        return jdbc.sql(SELECT + "where endpoint_id = ? and id = ?")
                .params(endpoint, id)
                .query(DELIVERY)
                .optional();
    }

    /// Lists the newest first.
    PageOf<WebhookDelivery> page(
            UUID endpoint, WebhookDelivery.@Nullable Status status, Paging paging) {
        // The status is a literal, so that PostgreSQL can use the partial indexes.
        var matching =
                "where endpoint_id = :endpoint"
                        + (status == null ? "" : " and status = '" + status + "'")
                        + " order by seq desc";
        var content =
                jdbc.sql(SELECT + matching + " limit :size offset :offset")
                        .param("endpoint", endpoint)
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(DELIVERY)
                        .list();
        return PageOf.of(
                content,
                paging,
                () ->
                        jdbc.sql(paging.countQuery("from webhook_delivery " + matching))
                                .param("endpoint", endpoint)
                                .query(Long.class)
                                .single());
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(
                        (_, before, max) -> markFailed(before, max), RETRY_PERIOD),
                RetentionPolicy.forTable("webhook_delivery", "queued_at < :before", RETENTION)
                        .rarely());
    }

    private int markFailed(Instant before, int max) {
        return jdbc.sql(
                        """
                        update webhook_delivery
                        set status = 'FAILED'
                        where ctid = any(array(
                            select ctid from webhook_delivery
                            where status = 'PENDING' and queued_at < :before
                            limit :max
                            for update skip locked))
                        """)
                .param("before", utc(before))
                .param("max", max)
                .update();
    }

    /// The names are those of Standard Webhooks.
    record Body(String type, Instant timestamp, Object data) {}
}
