package com.winemall.firstcome.redis;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Entry;
import com.winemall.firstcome.pool.Lot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The reply of a script.
public record ScriptReply(UUID poolId, List<?> items) {

    private static final int ADMISSION_PARTS = 11;

    boolean isEmpty() {
        return items.isEmpty();
    }

    public String text(int i) {
        return items.get(i).toString();
    }

    public long number(int i) {
        return Long.parseLong(text(i));
    }

    boolean hasEntry(int i) {
        return i < items.size() && items.get(i) instanceof List;
    }

    public Entry entry(int i) {
        return entry((List<?>) items.get(i));
    }

    public List<Entry> entries(int i) {
        return new ScriptReply(poolId, (List<?>) items.get(i)).entries();
    }

    List<ScriptReply> replies(int i) {
        return ((List<?>) items.get(i))
                .stream().map(it -> new ScriptReply(poolId, (List<?>) it)).toList();
    }

    /// All items, as entries.
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (var item : items) {
            // XAUTOCLAIM returns deleted entries without fields.
            if (item instanceof List<?> entry && entry.get(1) != null) {
                entries.add(entry(entry));
            }
        }
        return entries;
    }

    /// Reads what the function `pack` of `pool.lua` wrote.
    public Admission admission(int i, UUID person) {
        var parts = text(i).split("\\|", ADMISSION_PARTS);
        long number = Long.parseLong(parts[2]);
        return new Admission(
                poolId,
                Long.parseLong(parts[1]),
                person,
                UUID.fromString(parts[7]),
                orNull(parts[10]),
                Integer.parseInt(parts[3]),
                Integer.parseInt(parts[9]),
                number == 0 ? null : number,
                instant(parts[5]),
                number == 0 ? null : instant(parts[6]));
    }

    static String micros(Instant at) {
        return Long.toString(ChronoUnit.MICROS.between(Instant.EPOCH, at));
    }

    static Instant instant(String micros) {
        return Instant.EPOCH.plus(Long.parseLong(micros), ChronoUnit.MICROS);
    }

    private Entry entry(List<?> entry) {
        var id = entry.get(0).toString();
        var pairs = (List<?>) entry.get(1);
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            fields.put(pairs.get(i).toString(), pairs.get(i + 1).toString());
        }
        int epoch = Integer.parseInt(field(fields, "epoch"));
        var kind = field(fields, "kind");
        if (kind.equals("CLOSED")) {
            return new Entry.Closing(poolId, id, epoch);
        }
        if (kind.equals("LOT")) {
            var lot =
                    Lot.of(
                            poolId,
                            Lot.State.valueOf(field(fields, "state")),
                            field(fields, "arrival"));
            return new Entry.OfLot(id, epoch, Long.parseLong(field(fields, "version")), lot);
        }
        long number = Long.parseLong(field(fields, "number"));
        var admission =
                new Admission(
                        poolId,
                        Long.parseLong(field(fields, "ticket")),
                        UUID.fromString(field(fields, "person")),
                        UUID.fromString(field(fields, "reference")),
                        orNull(field(fields, "request")),
                        Integer.parseInt(field(fields, "quantity")),
                        Integer.parseInt(field(fields, "upTo")),
                        number == 0 ? null : number,
                        instant(field(fields, "arrived")),
                        number == 0 ? null : instant(field(fields, "admitted")));
        return new Entry.Changed(
                poolId,
                id,
                epoch,
                Entry.Change.valueOf(kind),
                admission,
                Long.parseLong(fields.getOrDefault("position", "0")),
                fields.getOrDefault("unserved", "0").equals("1"));
    }

    private static String field(Map<String, String> fields, String name) {
        return Objects.requireNonNull(fields.get(name), () -> "an entry has no " + name);
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
