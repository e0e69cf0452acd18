package com.winemall.firstcome;

import com.winemall.firstcome.ModelItem.RequestedUnits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A simple model of a pool, to compare the scripts with.
final class ModelPool {

    final List<ModelItem> items = new ArrayList<>();
    String state = "OPEN";
    int minimum;
    private final AtomicLong tickets = new AtomicLong();

    void add(long quantity, int perPerson, boolean hasWaitlist) {
        items.add(new ModelItem(items.size(), quantity, perPerson, hasWaitlist, tickets));
    }

    /// @param requested the units for each item; 0 for none
    String enter(UUID person, String request, List<Integer> requested, boolean acceptsFewer) {
        return state.equals("CLOSED")
                ? "CLOSED"
                : new Click(person, request, requested, acceptsFewer).decide();
    }

    private final class Click {

        private final UUID person;
        private final String request;
        private final List<Integer> requested;
        private final boolean acceptsFewer;
        private final List<ModelItem> lines;

        private Click(UUID person, String request, List<Integer> requested, boolean acceptsFewer) {
            this.person = person;
            this.request = request;
            this.requested = requested;
            this.acceptsFewer = acceptsFewer;
            this.lines = items.stream().filter(it -> requested.get(it.position) > 0).toList();
        }

        private String decide() {
            if (any(it -> it.isUnwritten(person))) {
                return "UNWRITTEN";
            }
            boolean hasResult = any(it -> it.storedResult(person, request) != null);
            boolean waitsForOther =
                    any(it -> it.waitsFor(person, request) != null)
                            && differs(it -> it.waitsFor(person, request));
            if (waitsForOther && !hasResult) {
                return "KEY_REUSED";
            }
            if (lines.stream().allMatch(it -> it.waits(person))) {
                return waiting();
            }
            if (hasResult) {
                return waitsForOther || differs(it -> it.storedResult(person, request))
                        ? "KEY_REUSED"
                        : "SAME";
            }
            if (any(it -> it.hasEnough(person, requested.get(it.position)))) {
                return "ALREADY";
            }
            if (state.equals("PAUSED")) {
                return "PAUSED";
            }
            return lines.stream()
                    .filter(it -> requested.get(it.position) > it.perPerson)
                    .findFirst()
                    .map(it -> "TOO_MANY " + it.perPerson)
                    .orElseGet(this::place);
        }

        private String place() {
            var fitting = lines.stream().filter(it -> it.fits(requestedUnits(it))).toList();
            if (!acceptsFewer && lines.size() > 1 && !fitting.equals(lines)) {
                return "SOLD_OUT";
            }
            long least =
                    Math.min(minimum, items.stream().mapToLong(it -> it.possibleFor(person)).sum());
            long units =
                    lines.stream()
                            .mapToLong(it -> it.freeFor(person, requestedUnits(it).units()))
                            .sum();
            if (!fitting.isEmpty() && units < least) {
                return "BELOW_MINIMUM " + least;
            }
            List<String> places = new ArrayList<>();
            fitting.forEach(it -> places.add(it.enter(person, request, requestedUnits(it))));
            for (var it : lines) {
                if (!fitting.contains(it)
                        && !it.waits(person)
                        && it.canWaitlist(requestedUnits(it))) {
                    places.add(it.enter(person, request, requestedUnits(it)));
                }
            }
            if (!places.isEmpty()) {
                return String.join(", ", places);
            }
            return lines.stream().anyMatch(it -> it.waits(person)) ? waiting() : "SOLD_OUT";
        }

        /// A person who accepts fewer may have requested items of which the pool kept no record.
        private boolean differs(Function<ModelItem, @Nullable RequestedUnits> before) {
            return any(it ->
                    before.apply(it) == null
                            ? !acceptsFewer && lines.contains(it)
                            : !requestedUnits(it).equals(before.apply(it)));
        }

        private String waiting() {
            Map<Integer, Integer> positions = new TreeMap<>();
            items.stream()
                    .filter(it -> it.waits(person))
                    .forEach(it -> positions.put(it.position, it.positionOf(person)));
            return "WAITLISTED " + positions;
        }

        private RequestedUnits requestedUnits(ModelItem item) {
            return new RequestedUnits(requested.get(item.position), acceptsFewer);
        }

        private boolean any(Predicate<ModelItem> condition) {
            return items.stream().anyMatch(condition);
        }
    }
}
