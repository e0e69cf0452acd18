package com.winemall.firstcome.upkeep;

import com.winemall.firstcome.pool.PoolRow;
import com.winemall.firstcome.postgres.JdbcAdmissions;
import com.winemall.firstcome.redis.RedisPool;
import java.util.UUID;

/// The counts of a pool in Redis and in PostgreSQL.
///
/// @param drift units by which the two differ, or by which the counts in Redis do not add up
public record PoolAudit(UUID poolId, long quantity, long drift, Side redis, Side database) {

    /// @param underWay units of changes that the other side does not know yet
    public record Side(
            long free,
            long held,
            long sold,
            long withdrawn,
            long waiting,
            long underWay,
            int epoch) {

        static Side of(RedisPool pool) {
            return new Side(
                    pool.free(),
                    pool.held(),
                    pool.sold(),
                    pool.withdrawn(),
                    pool.waiting(),
                    pool.unwritten(),
                    pool.epoch());
        }

        static Side of(PoolRow pool, JdbcAdmissions.Sums sums) {
            long left = pool.quantity() - sums.held() - sums.sold();
            return new Side(
                    pool.isOver() ? 0 : left,
                    sums.held(),
                    sums.sold(),
                    pool.isOver() ? left : 0,
                    sums.waiting(),
                    sums.unsynced(),
                    pool.epoch());
        }
    }
}
