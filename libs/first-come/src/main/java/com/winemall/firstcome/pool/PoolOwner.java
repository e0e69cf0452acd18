package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// The callbacks of the service whose units a pool allocates. Except for [#waitlistMoved], each
/// method is called once for each change, in the transaction that stores the change.
public interface PoolOwner {

    /// Creates what the admissions stand for, such as orders or coupons. Admissions with the same
    /// reference come in the same call, and have to be rejected together.
    ///
    /// @return the rejected admissions, with the reason; their units are released
    Map<Admission, String> admitted(List<Admission> admissions);

    /// Called when people have joined the waitlist.
    void joined(List<WaitlistPosition> people);

    /// Called when people have left the waitlist.
    void leftWaitlist(List<Admission> admissions);

    /// Called when people have left the waitlist without units: the pool closed, or they wanted
    /// more units than can still become free.
    void unserved(List<Admission> admissions);

    /// Returns whether a person whose confirmed admission the database has lost is admitted again,
    /// if there are still enough units. That is safe only if no other service has worked on what
    /// the admission stood for. A preview calls this outside any transaction.
    default boolean readmitsAfterDataLoss() {
        return false;
    }

    /// Called for confirmed admissions that the database has lost and that are not restored. Their
    /// numbers are never given to other people.
    default void lost(List<Admission> admissions) {
        unserved(admissions);
    }

    /// Called when the waitlist has moved. Not part of a transaction, and not retried if it fails.
    ///
    /// @param head the first people on each waitlist, in order
    /// @param at when they had these positions; they may have been admitted since
    void waitlistMoved(List<WaitlistPosition> head, Instant at);

    /// Called before the pool is locked to settle items, perhaps more than once. If the owner
    /// changes pools elsewhere while it holds a lock of its own, it must take that lock here. The
    /// two locks are then always taken in the same order, which avoids deadlocks.
    default void settling(UUID poolId) {}

    /// Called when an item is closed, alone or with its pool, and all its admissions are stored.
    ///
    /// @param withdrawn the units that were not allocated
    void settled(UUID itemId, long withdrawn);
}
