package com.winemall.firstcome.reconciliation;

import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.rows.ItemRow;
import java.util.UUID;

/// A comparison of one pool item's counts in Redis and PostgreSQL.
///
/// @param poolId the pool ID
/// @param quantity the total number of units
/// @param drift the number of units by which the two stores differ, or by which the Redis counts do
///   not add up
/// @param redis the counts in Redis
/// @param database the counts in PostgreSQL
public record PoolAudit(UUID poolId, long quantity, long drift, Side redis, Side database) {

    /// A pool item's counts in one data store.
    ///
    /// @param free the number of available units
    /// @param held the number of reserved units
    /// @param sold the number of units sold
    /// @param withdrawn the number of units withdrawn from the pool
    /// @param waiting the waitlist length
    /// @param inFlight the number of units in changes that have not yet reached the other store
    /// @param epoch the pool's generation, which increases when it is rebuilt
    public record Side(
            long free,
            long held,
            long sold,
            long withdrawn,
            long waiting,
            long inFlight,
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

        static Side of(ItemRow item, int epoch, JdbcAdmissionRepository.Sums sums) {
            long remaining = item.quantity() - sums.held() - sums.sold();
            return new Side(
                    item.isOver() ? 0 : remaining,
                    sums.held(),
                    sums.sold(),
                    item.isOver() ? remaining : 0,
                    sums.waiting(),
                    sums.unsynced(),
                    epoch);
        }
    }
}
