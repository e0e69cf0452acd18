package com.winemall.firstcome.redis;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.pool.StreamEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The reply of a script.
public record ScriptReply(UUID poolId, List<?> items) {

    private static final int ADMISSION_PARTS = 12;
    private static final int CHANGE_PARTS = 4;

    boolean isEmpty() {
        return items.isEmpty();
    }

    public String text(int i) {
        return items.get(i).toString();
    }

    public long number(int i) {
        return Long.parseLong(text(i));
    }

    /// Returns whether `enter.lua` has rejected an arrival because of an unpaid admission.
    public boolean isAlreadyUnpaid() {
        return text(0).equals("ALREADY") && text(1).startsWith("H|");
    }

    public boolean hasEntry(int i) {
        return i < items.size() && items.get(i) instanceof StreamEntry;
    }

    public StreamEntry entry(int i) {
        return (StreamEntry) items.get(i);
    }

    /// Decodes the stream entry that a reply of `enter.lua` may have, for [#hasEntry] and [#entry].
    ScriptReply withEntryDecoded() {
        if (items.size() > 1 && items.get(1) instanceof List<?> entry) {
            List<Object> decoded = new ArrayList<>(items);
            decoded.set(1, entry(entry));
            return new ScriptReply(poolId, decoded);
        }
        return this;
    }

    /// Returns this reply of `enter.lua`, or the reply to each arrival in its range of waitlist
    /// positions. Such a reply has only its own part of the entry.
    List<ScriptReply> perArrival() {
        if (!text(0).equals("RANGE")) {
            return List.of(this);
        }
        var range = entry(1);
        return range.changes().stream()
                .map(it -> new StreamEntry.Together(poolId, range.id(), range.epoch(), List.of(it)))
                .map(part -> new ScriptReply(poolId, List.of("JOINED", part, "")))
                .toList();
    }

    public List<StreamEntry> entries(int i) {
        return new ScriptReply(poolId, (List<?>) items.get(i)).entries();
    }

    List<ScriptReply> replies(int i) {
        return ((List<?>) items.get(i))
                .stream().map(it -> new ScriptReply(poolId, (List<?>) it)).toList();
    }

    /// All items, as entries.
    public List<StreamEntry> entries() {
        List<StreamEntry> entries = new ArrayList<>();
        for (var item : items) {
            // XAUTOCLAIM returns deleted entries without fields.
            if (item instanceof List<?> entry && entry.get(1) != null) {
                entries.add(entry(entry));
            }
        }
        return entries;
    }

    /// Reads what the function `positions` of `pool.lua` wrote.
    public Map<Integer, Long> positions(int i) {
        if (text(i).isEmpty()) {
            return Map.of();
        }
        return Stream.of(text(i).split(" ", -1))
                .map(it -> it.split(":", 2))
                .collect(Collectors.toMap(it -> Integer.valueOf(it[0]), it -> Long.valueOf(it[1])));
    }

    /// Reads the rest of the reply as admissions.
    public List<Admission> admissions(int from, UUID person) {
        return IntStream.range(from, items.size()).mapToObj(i -> admission(i, person)).toList();
    }

    /// Reads what the function `pack` of `pool.lua` wrote.
    public Admission admission(int i, UUID person) {
        return unpack(text(i), person);
    }

    private Admission unpack(String packed, UUID person) {
        var parts = packed.split("\\|", ADMISSION_PARTS);
        long number = Long.parseLong(parts[2]);
        return new Admission(
                poolId,
                Integer.parseInt(parts[10]),
                Long.parseLong(parts[1]),
                person,
                UUID.fromString(parts[7]),
                orNull(parts[11]),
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

    private StreamEntry entry(List<?> entry) {
        var id = entry.get(0).toString();
        var pairs = (List<?>) entry.get(1);
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            fields.put(pairs.get(i).toString(), pairs.get(i + 1).toString());
        }
        int epoch = Integer.parseInt(field(fields, "epoch"));
        var kind = field(fields, "kind");
        if (kind.equals("CLOSED")) {
            return new StreamEntry.Closing(poolId, id, epoch);
        }
        if (kind.equals("LOT")) {
            var lot =
                    Lot.of(
                            poolId,
                            Lot.State.valueOf(field(fields, "state")),
                            field(fields, "arrival"));
            return new StreamEntry.OfLot(id, epoch, Long.parseLong(field(fields, "version")), lot);
        }
        if (kind.equals("RANGE")) {
            List<StreamEntry.Changed> changes = new ArrayList<>();
            for (var line : field(fields, "changes").split("\n", -1)) {
                int end = line.indexOf('|');
                var person = UUID.fromString(line.substring(0, end));
                changes.add(
                        change(id + "/" + changes.size(), epoch, person, line.substring(end + 1)));
            }
            return new StreamEntry.Together(poolId, id, epoch, changes);
        }
        var person = UUID.fromString(field(fields, "person"));
        if (!fields.containsKey("change2")) {
            return change(id, epoch, person, field(fields, "change1"));
        }
        List<StreamEntry.Changed> changes = new ArrayList<>();
        for (int i = 1; fields.containsKey("change" + i); i++) {
            changes.add(change(id + "/" + i, epoch, person, field(fields, "change" + i)));
        }
        return new StreamEntry.Together(poolId, id, epoch, changes);
    }

    private StreamEntry.Changed change(String id, int epoch, UUID person, String text) {
        var parts = text.split("\\|", CHANGE_PARTS);
        return new StreamEntry.Changed(
                poolId,
                id,
                epoch,
                StreamEntry.Change.valueOf(parts[0]),
                unpack(parts[3], person),
                Long.parseLong(parts[1]),
                parts[2].equals("1"));
    }

    private static String field(Map<String, String> fields, String name) {
        return Objects.requireNonNull(fields.get(name), () -> "an entry has no " + name);
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
