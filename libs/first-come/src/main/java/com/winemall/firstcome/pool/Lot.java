package com.winemall.firstcome.pool;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// A person's entry in the [Lottery] of one opening.
///
/// @param drawAt the opening time
/// @param hash the draw rank; the lot with the lower hash is drawn first. It must not be shown
///   before the pool has closed.
/// @param units the requested units, by item
/// @param reference the reference of the [Admission] that the lot may become
/// @param arrival the request that the draw decides, as `enter.lua` has encoded it
public record Lot(
        UUID poolId,
        UUID person,
        Instant drawAt,
        String hash,
        Map<Integer, Integer> units,
        boolean acceptsFewer,
        UUID reference,
        State state,
        String arrival) {

    public enum State {
        UNDRAWN,
        /// The lot had its turn, whether or not there were units for it.
        DRAWN,
        /// The person left the lottery or the shop before the draw.
        LEFT
    }

    public static Lot of(UUID poolId, State state, String arrival) {
        var fields = JsonMapper.shared().readTree(arrival);
        Map<Integer, Integer> units = new TreeMap<>();
        for (var line : fields.required("lines")) {
            units.put(line.required("item").asInt(), line.required("quantity").asInt());
        }
        units.values().removeIf(quantity -> quantity == 0);
        return new Lot(
                poolId,
                UUID.fromString(fields.required("person").asString()),
                Instant.EPOCH.plus(
                        Long.parseLong(fields.required("draw_at").asString()), ChronoUnit.MICROS),
                fields.required("lot").asString(),
                units,
                fields.required("accepts_fewer").asString().equals("1"),
                UUID.fromString(fields.required("reference").asString()),
                state,
                arrival);
    }

    /// Redacts the hash.
    @Override
    public String toString() {
        return "Lot[" + reference + ", " + state + "]";
    }
}
