package com.winemall.firstcome.upkeep;

import com.winemall.firstcome.pool.ItemRow;
import com.winemall.firstcome.postgres.JdbcAdmissions;
import com.winemall.firstcome.redis.RedisPool;
import java.util.UUID;

/// The counts of one item of a pool in Redis and in PostgreSQL.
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

        static Side of(RedisPool.Item item, int epoch) {
            return new Side(
                    item.free(),
                    item.held(),
                    item.sold(),
                    item.withdrawn(),
                    item.waiting(),
                    item.unwritten(),
                    epoch);
        }

        static Side of(ItemRow item, int epoch, JdbcAdmissions.Sums sums) {
            long left = item.quantity() - sums.held() - sums.sold();
            return new Side(
                    item.isOver() ? 0 : left,
                    sums.held(),
                    sums.sold(),
                    item.isOver() ? left : 0,
                    sums.waiting(),
                    sums.unsynced(),
                    epoch);
        }
    }
}
