package com.winemall.notification.alert;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.monitoring.AlertRule;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The pending and firing alerts, which all instances share.
@Repository
class AlertRepository {

    private final JdbcClient jdbc;

    AlertRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Serialises evaluations until the transaction ends, so that only one sees each transition.
    void lock() {
        jdbc.sql("lock table alert in share row exclusive mode").update();
    }

    /// Stores the rules whose conditions hold in a service, and drops its other pending alerts.
    void observe(String service, List<AlertRule> active, Instant now) {
        jdbc.sql(
                        """
                        with ended as (
                            delete from alert
                            where service = :service and firing_since is null and name <> all(:names::text[]))
                        insert into alert (name, service, active_since, last_seen_at)
                        select name, :service, :now, :now from unnest(:names::text[]) as active (name)
                        on conflict (name, service) do update set last_seen_at = excluded.last_seen_at
                        """)
                .param("service", service)
                .param("names", texts(active, AlertRule::name))
                .param("now", utc(now))
                .update();
    }

    /// Keeps the alerts of a service from being resolved while its state is unknown.
    void keepFiring(String service, Instant now) {
        jdbc.sql("update alert set last_seen_at = :now where service = :service")
                .param("service", service)
                .param("now", utc(now))
                .update();
    }

    /// Fires the rule in a service if its condition has been observed for long enough.
    void fireIfDue(AlertRule rule, String service) {
        jdbc.sql(
                        """
                        update alert
                        set firing_since = coalesce((select min(firing_since) from alert where name = :name),
                                                    active_since)
                        where name = :name and service = :service
                          and firing_since is null and active_since + :pendingFor::interval <= last_seen_at
                        """)
                .param("name", rule.name())
                .param("service", service)
                .param("pendingFor", rule.pendingFor().toString())
                .update();
    }

    void dropPendingUnseenSince(String service, Instant time) {
        jdbc.sql(
                        """
                        delete from alert
                        where service = :service and firing_since is null and last_seen_at <= :time
                        """)
                .param("service", service)
                .param("time", utc(time))
                .update();
    }

    void resolveUnseenSince(Instant time) {
        jdbc.sql("delete from alert where last_seen_at <= ?").param(utc(time)).update();
    }

    /// Returns one alert for each firing rule, oldest first.
    List<FiringAlert> firing() {
        return jdbc
                .sql(
                        """
                        select name, array_agg(service order by service) as services, min(firing_since) as since
                        from alert
                        where firing_since is not null
                        group by name
                        order by since, name
                        """)
                .query(RecordMapper.of(Firing.class))
                .list()
                .stream()
                .flatMap(it ->
                        AlertRule.named(it.name)
                                .map(rule -> FiringAlert.of(rule, it.services, it.since))
                                .stream())
                .toList();
    }

    private record Firing(String name, List<String> services, Instant since) {}
}
