package com.winemall.firstcome;

import com.winemall.firstcome.ModelItem.Asked;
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

    /// @param wanted the units for each item; 0 for none
    String enter(UUID person, String request, List<Integer> wanted, boolean acceptsFewer) {
        return state.equals("CLOSED")
                ? "CLOSED"
                : new Click(person, request, wanted, acceptsFewer).decide();
    }

    private final class Click {

        private final UUID person;
        private final String request;
        private final List<Integer> wanted;
        private final boolean acceptsFewer;
        private final List<ModelItem> lines;

        private Click(UUID person, String request, List<Integer> wanted, boolean acceptsFewer) {
            this.person = person;
            this.request = request;
            this.wanted = wanted;
            this.acceptsFewer = acceptsFewer;
            this.lines = items.stream().filter(it -> wanted.get(it.position) > 0).toList();
        }

        private String decide() {
            if (any(it -> it.isUnwritten(person))) {
                return "UNWRITTEN";
            }
            boolean isAnswered = any(it -> it.answer(person, request) != null);
            boolean waitsForOther =
                    any(it -> it.waitsFor(person, request) != null)
                            && differs(it -> it.waitsFor(person, request));
            if (waitsForOther && !isAnswered) {
                return "KEY_REUSED";
            }
            if (lines.stream().allMatch(it -> it.waits(person))) {
                return waiting();
            }
            if (isAnswered) {
                return waitsForOther || differs(it -> it.answer(person, request))
                        ? "KEY_REUSED"
                        : "SAME";
            }
            if (any(it -> it.hasEnough(person, wanted.get(it.position)))) {
                return "ALREADY";
            }
            if (state.equals("PAUSED")) {
                return "PAUSED";
            }
            return lines.stream()
                    .filter(it -> wanted.get(it.position) > it.perPerson)
                    .findFirst()
                    .map(it -> "TOO_MANY " + it.perPerson)
                    .orElseGet(this::place);
        }

        private String place() {
            var fitting = lines.stream().filter(it -> it.fits(asked(it))).toList();
            if (!acceptsFewer && lines.size() > 1 && !fitting.equals(lines)) {
                return "SOLD_OUT";
            }
            long least =
                    Math.min(minimum, items.stream().mapToLong(it -> it.possibleFor(person)).sum());
            long units =
                    lines.stream().mapToLong(it -> it.freeFor(person, asked(it).units())).sum();
            if (!fitting.isEmpty() && units < least) {
                return "BELOW_MINIMUM " + least;
            }
            List<String> places = new ArrayList<>();
            fitting.forEach(it -> places.add(it.enter(person, request, asked(it))));
            for (var it : lines) {
                if (!fitting.contains(it) && !it.waits(person) && it.letsWait(asked(it))) {
                    places.add(it.enter(person, request, asked(it)));
                }
            }
            if (!places.isEmpty()) {
                return String.join(", ", places);
            }
            return lines.stream().anyMatch(it -> it.waits(person)) ? waiting() : "SOLD_OUT";
        }

        /// A person who accepts fewer may have requested items of which the pool kept no record.
        private boolean differs(Function<ModelItem, @Nullable Asked> before) {
            return any(it ->
                    before.apply(it) == null
                            ? !acceptsFewer && lines.contains(it)
                            : !asked(it).equals(before.apply(it)));
        }

        private String waiting() {
            Map<Integer, Integer> positions = new TreeMap<>();
            items.stream()
                    .filter(it -> it.waits(person))
                    .forEach(it -> positions.put(it.position, it.positionOf(person)));
            return "WAITLISTED " + positions;
        }

        private Asked asked(ModelItem item) {
            return new Asked(wanted.get(item.position), acceptsFewer);
        }

        private boolean any(Predicate<ModelItem> condition) {
            return items.stream().anyMatch(condition);
        }
    }
}
