package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One person's admission to one item of a pool, waiting or admitted. A person who is admitted to
/// several items at once has one for each, all with the same reference and number.
///
/// @param item the item's position in the pool
/// @param ticket the arrival sequence number
/// @param reference the ID of what the admission becomes, such as an order
/// @param request the idempotency key
/// @param quantity the units that the person waits for or was admitted to, even if some of them
///   were released later
/// @param upTo the units that a person who accepts fewer has requested; 0 if the person takes all
///   or none
/// @param number the position among the pool's admissions, from 1; null while the person waits
/// @param arrivedAt when the request reached the gateway, but never earlier than the previous
///   arrival that Redis decided
/// @param admittedAt the admission time, equal to `arrivedAt` unless the person waited on the
///   waitlist
public record Admission(
        UUID poolId,
        int item,
        long ticket,
        UUID person,
        UUID reference,
        @Nullable String request,
        int quantity,
        int upTo,
        @Nullable Long number,
        Instant arrivedAt,
        @Nullable Instant admittedAt) {

    /// Groups the admissions that were given together, and keeps their order.
    public static Collection<List<Admission>> byReference(List<Admission> admissions) {
        return admissions.stream()
                .collect(
                        Collectors.groupingBy(
                                Admission::reference, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    public ItemKey itemKey() {
        return new ItemKey(poolId, item);
    }

    /// Returns whether the person has requested these units.
    public boolean matchesRequest(int requested, boolean acceptsFewer) {
        return acceptsFewer ? upTo == requested : upTo == 0 && quantity == requested;
    }

    /// Whether the person waited on the waitlist.
    public boolean fromWaitlist() {
        return admittedAt != null && !admittedAt.equals(arrivedAt);
    }
}
