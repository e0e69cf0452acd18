package com.winemall.notification.webhook;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.content.StaffEmail.WebhookFailing;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretCipher;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// The stored endpoints and their secrets.
@Component
class WebhookEndpointRepository {

    static final int MAX = 10;

    /// For so long after a new secret was made, the previous one signs as well.
    static final Duration OVERLAP = Duration.ofDays(1);

    /// Administrators are notified of an endpoint that has failed for so long. A restart or an
    /// update of the integration takes less.
    static final Duration REPORTED_AFTER = Duration.ofHours(2);

    /// An endpoint that rejects one event and accepts the others begins to fail again and again.
    private static final Duration BETWEEN_REPORTS = Duration.ofDays(1);

    /// The SQL condition that the endpoint `e` is suspended. A data loss may have undone its
    /// deletion, or restored a former URL or secret.
    static final String IS_SUSPENDED =
            "exists (select from database_data_loss where noticed_at > e.confirmed_at)";

    private static final Duration CACHE_TTL = Duration.ofSeconds(1);

    private final JdbcClient jdbc;
    private final SecretCipher secrets;
    private final Clock clock;

    private volatile boolean isAnyActive;
    private volatile Instant cachedUntil = Instant.MIN;

    WebhookEndpointRepository(JdbcClient jdbc, ServiceKeys keys, Clock clock) {
        this.jdbc = jdbc;
        this.secrets = new SecretCipher("webhook secrets", keys);
        this.clock = clock;
    }

    /// The result may be a second old, so that the orders of a shop without webhooks need no query
    /// each.
    boolean isAnyActive() {
        var now = clock.instant();
        if (!now.isBefore(cachedUntil)) {
            isAnyActive =
                    jdbc.sql("select exists (select from webhook_endpoint where active)")
                            .query(Boolean.class)
                            .single();
            cachedUntil = now.plus(CACHE_TTL);
        }
        return isAnyActive;
    }

    /// Call this in a transaction.
    ///
    /// @return false if the shop has [#MAX] endpoints already
    boolean add(UUID id, WebhookForm form, Secret secret) {
        jdbc.sql("lock table webhook_endpoint in share row exclusive mode").update();
        return with(
                                id,
                                form,
                                """
                                insert into webhook_endpoint (id, name, url, topics, active, created_at, secret)
                                select :id, :name, :url, :topics::text[], :active, :now, :secret
                                where (select count(*) from webhook_endpoint) < :max
                                """)
                        .param("now", utc(clock.instant()))
                        .param("secret", secrets.seal(secret))
                        .param("max", MAX)
                        .update()
                == 1;
    }

    /// Staff who save an endpoint have seen that it fails, so it no longer needs attention.
    void change(UUID id, WebhookForm form) {
        with(
                        id,
                        form,
                        """
                        update webhook_endpoint
                        set name = :name, url = :url, topics = :topics::text[], active = :active,
                            failing_since = null, last_result = nullif(last_result, 'GONE')
                        where id = :id
                        """)
                .update();
    }

    private JdbcClient.StatementSpec with(UUID id, WebhookForm form, String sql) {
        return jdbc.sql(sql)
                .param("id", id)
                .param("name", form.name())
                .param("url", form.url())
                .param("topics", texts(EnumSet.copyOf(form.topics()), it -> it))
                .param("active", form.active());
    }

    void delete(UUID id) {
        jdbc.sql("delete from webhook_endpoint where id = ?").param(id).update();
    }

    /// Ends the pause after failed requests.
    void resume(UUID id) {
        jdbc.sql("update webhook_endpoint set paused_until = 'epoch', failures = 0 where id = ?")
                .param(id)
                .update();
    }

    /// Ends a suspension.
    void confirm(UUID id) {
        jdbc.sql(
                        "update webhook_endpoint set confirmed_at = now(), suspension_reported = false where id = ?")
                .param(id)
                .update();
    }

    /// Returns the names of the suspended endpoints, each once for a suspension.
    List<String> reportSuspended() {
        return jdbc.sql(
                        "update webhook_endpoint e set suspension_reported = true where not suspension_reported and "
                                + IS_SUSPENDED
                                + " returning name")
                .query(RecordMapper.column(String.class))
                .list();
    }

    /// The secret of a suspended endpoint may have leaked, so it gets no overlap.
    void replaceSecret(UUID id, Secret secret) {
        jdbc.sql(
                        """
                        update webhook_endpoint e
                        set previous_secret = secret, secret = :secret,
                            previous_until = case when %s then 'epoch' else :until end
                        where id = :id
                        """
                                .formatted(IS_SUSPENDED))
                .param("id", id)
                .param("until", utc(clock.instant().plus(OVERLAP)))
                .param("secret", secrets.seal(secret))
                .update();
    }

    /// Follows a change of the service keys, so that the operator can remove the old key.
    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void sealWithFirstKey() {
        for (var column : List.of("secret", "previous_secret")) {
            var stored =
                    jdbc.sql(
                                    "select %1$s from webhook_endpoint where %1$s is not null"
                                            .formatted(column))
                            .query(RecordMapper.column(String.class))
                            .list();
            for (var sealed : stored) {
                var resealed = secrets.withFirstKey(sealed);
                if (!resealed.equals(sealed)) {
                    jdbc.sql(
                                    "update webhook_endpoint set %1$s = ? where %1$s = ?"
                                            .formatted(column))
                            .params(resealed, sealed)
                            .update();
                }
            }
        }
    }

    List<WebhookEndpoint> all() {
        return jdbc.sql(
                        """
                        select id, name, url, topics, active, last_result, failing_since, %1$s as suspended,
                               %1$s or
                               coalesce(case when active then failing_since <= :failedLongAgo
                                             else last_result = 'GONE' end,
                                        false) as needs_attention,
                               case when paused_until > :now then paused_until end as paused_until,
                               case when previous_until > :now then previous_until end as previous_secret_until,
                               (select count(*) from webhook_delivery d
                                where d.endpoint_id = e.id and d.status = 'PENDING') as pending
                        from webhook_endpoint e
                        order by id
                        """
                                .formatted(IS_SUSPENDED))
                .param("now", utc(clock.instant()))
                .param("failedLongAgo", utc(clock.instant().minus(REPORTED_AFTER)))
                .query(RecordMapper.of(WebhookEndpoint.class))
                .list();
    }

    /// Leases endpoints that have due deliveries and do not pause.
    List<LeasedEndpoint> lease(Instant now, Instant until, int max) {
        return jdbc
                .sql(
                        """
                        update webhook_endpoint
                        set leased_until = :until
                        where id = any(array(
                            select e.id
                            from webhook_endpoint e
                            cross join lateral (
                                select from webhook_delivery d
                                where d.endpoint_id = e.id and d.status = 'PENDING' and d.due_at <= :now
                                order by d.attempts, d.due_at
                                limit 1) due
                            where e.active and e.paused_until <= :now and e.leased_until <= :now
                              and not %s
                            limit :max
                            for update of e skip locked))
                        returning id, url, failures, secret,
                                  case when previous_until > :now then previous_secret end as previous
                        """
                                .formatted(IS_SUSPENDED))
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.of(LeasedRow.class))
                .list()
                .stream()
                .map(it ->
                        new LeasedEndpoint(
                                it.id, URI.create(it.url), secretsOf(it), it.failures, until))
                .toList();
    }

    private List<Secret> secretsOf(LeasedRow row) {
        return Stream.of(row.secret, row.previous)
                .filter(Objects::nonNull)
                .flatMap(it -> secrets.open(it).stream())
                .toList();
    }

    /// Ends a lease. The result of the last request is dropped if staff have changed the URL
    /// meanwhile.
    void release(
            LeasedEndpoint endpoint, Attempt.Result result, int failures, Instant pausedUntil) {
        jdbc.sql(
                        """
                        update webhook_endpoint
                        set last_result = :result, failures = :failures, paused_until = :pausedUntil,
                            active = active and :result <> 'GONE',
                            failing_since = case when :result <> 'ACCEPTED'
                                                 then coalesce(failing_since, :now) end
                        where id = :id and url = :url
                        """)
                .param("id", endpoint.id())
                .param("url", endpoint.url().toString())
                .param("result", result.name())
                .param("failures", failures)
                .param("now", utc(clock.instant()))
                .param("pausedUntil", utc(pausedUntil))
                .update();
        release(endpoint);
    }

    /// Returns the notice about an endpoint whose request has just failed, if one is due, and
    /// records that it was made. An outage gets one notice, and another one if it turns the
    /// endpoint off.
    Optional<WebhookFailing> report(LeasedEndpoint endpoint) {
        var now = clock.instant();
        return jdbc.sql(
                        """
                        update webhook_endpoint
                        set reported_at = :now
                        where id = :id and failing_since is not null
                          and (last_result = 'GONE'
                               or failing_since <= :failedLongAgo
                                  and reported_at < least(failing_since, :reportedLongAgo))
                        returning name, active, failing_since
                        """)
                .param("id", endpoint.id())
                .param("now", utc(now))
                .param("failedLongAgo", utc(now.minus(REPORTED_AFTER)))
                .param("reportedLongAgo", utc(now.minus(BETWEEN_REPORTS)))
                .query(RecordMapper.of(FailingRow.class))
                .optional()
                .map(it ->
                        new WebhookFailing(
                                endpoint.id(),
                                it.name,
                                endpoint.url().getHost(),
                                !it.active,
                                it.failingSince));
    }

    void release(LeasedEndpoint endpoint) {
        jdbc.sql(
                        "update webhook_endpoint set leased_until = 'epoch' where id = ? and leased_until = ?")
                .param(endpoint.id())
                .param(utc(endpoint.until()))
                .update();
    }

    /// @param secrets the signing secrets; empty if none can be decrypted
    record LeasedEndpoint(UUID id, URI url, List<Secret> secrets, int failures, Instant until) {}

    private record LeasedRow(
            UUID id, String url, int failures, String secret, @Nullable String previous) {}

    private record FailingRow(String name, boolean active, Instant failingSince) {}
}
