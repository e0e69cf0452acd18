package com.winemall.product.stock.persistence;

import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Advances `stock_ledger_checkpoint`, so that a ledger's totals are read from its latest movements
/// only. Totals are right however far this job lags, and it does not lock the stock.
///
/// After editing a wine's movements manually, delete its checkpoint.
@Component
class LedgerCheckpointJob implements PollingJob {

    /// Fewer movements are cheaper to read than a checkpoint is to write.
    private static final int MOVEMENTS_MIN = 20;

    private static final int MOVEMENTS_MAX = 10_000;

    private final JdbcClient jdbc;

    LedgerCheckpointJob(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String jobName() {
        return "ledger-checkpoints";
    }

    /// Finding the due products is most of the work, so the job simply runs at its interval.
    @Override
    public String dueCondition() {
        return "true";
    }

    @Override
    public Duration interval() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int batchMax() {
        return 100;
    }

    /// @return `max` if a ledger was too long for one batch, so that the next follows at once
    @Override
    public int handleDue(int max) {
        var added =
                jdbc.sql(
                                """
                                with due as (
                                    select p.id, later.through_id, coalesce(c.movements, 0) + later.movements as movements,
                                           coalesce(c.units, 0) + later.units as units, later.movements as added
                                    from product p
                                    left join stock_ledger_checkpoint c on c.product_id = p.id
                                    cross join lateral (
                                        select max(id) as through_id, count(*) as movements, sum(quantity) as units
                                        from (select id, quantity
                                              from stock_movement
                                              -- See the view stock_ledger_total for the upper bound.
                                              where product_id = p.id
                                                and id > coalesce(c.through_id, 0) and id <= 9223372036854775807
                                              order by id
                                              limit :movementsMax) oldest) later
                                    where later.movements >= :movementsMin
                                    order by p.id
                                    limit :max
                                    for key share of p skip locked),
                                advanced as (
                                    insert into stock_ledger_checkpoint as stored (product_id, through_id, movements, units)
                                    select id, through_id, movements, units from due
                                    on conflict (product_id) do update
                                    set through_id = excluded.through_id, movements = excluded.movements, units = excluded.units
                                    where stored.through_id < excluded.through_id)
                                select added from due
                                """)
                        .param("movementsMin", MOVEMENTS_MIN)
                        .param("movementsMax", MOVEMENTS_MAX)
                        .param("max", max)
                        .query(Integer.class)
                        .list();
        return added.contains(MOVEMENTS_MAX) ? max : added.size();
    }
}
