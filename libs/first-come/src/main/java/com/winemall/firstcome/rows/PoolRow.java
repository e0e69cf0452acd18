package com.winemall.firstcome.rows;

import com.winemall.firstcome.pool.PoolState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A row of `pool`.
///
/// @param items the items, ordered by position
@RecordBuilder
public record PoolRow(
        UUID poolId,
        List<ItemRow> items,
        boolean hasWaitlist,
        int rate,
        Instant opensAt,
        @Nullable Instant closesAt,
        PoolState state,
        @Nullable String pauseReason,
        int epoch)
        implements PoolRowBuilder.With {

    public Optional<ItemRow> item(int position) {
        return items.stream().filter(it -> it.position() == position).findAny();
    }

    public Optional<ItemRow> item(UUID itemId) {
        return items.stream().filter(it -> it.itemId().equals(itemId)).findAny();
    }

    /// Returns the units of an item to which admissions can still be stored.
    public long free(int position) {
        return item(position)
                .filter(it -> it.state() != PoolState.SETTLED)
                .map(ItemRow::free)
                .orElse(0L);
    }

    public boolean isOver() {
        return state == PoolState.CLOSED || state == PoolState.SETTLED;
    }

    /// Returns the state that the pool should have in Redis, where a settled pool is CLOSED.
    public String redisState() {
        return isOver() ? PoolState.CLOSED.name() : state.name();
    }
}
