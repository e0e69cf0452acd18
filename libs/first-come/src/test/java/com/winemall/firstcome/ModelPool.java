package com.winemall.firstcome;

import com.winemall.firstcome.pool.AdmissionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A simple model of a pool, to compare the scripts with.
final class ModelPool {

    private final int perPerson;
    private final boolean hasQueue;
    private final Map<UUID, Stand> stands = new HashMap<>();
    private final List<UUID> line = new ArrayList<>();
    private final Map<Long, AdmissionState> ended = new HashMap<>();
    private final Map<Long, Ticket> unwritten = new LinkedHashMap<>();

    /// The quantity of each request that was admitted, by person and request key.
    private final Map<String, Asked> answered = new HashMap<>();

    private final Map<Long, Integer> givenBack = new HashMap<>();

    String state = "OPEN";
    long quantity;
    long free;
    long held;
    long sold;
    long withdrawn;
    private long tickets;

    ModelPool(long quantity, int perPerson, boolean hasQueue) {
        this.quantity = quantity;
        this.free = quantity;
        this.perPerson = perPerson;
        this.hasQueue = hasQueue;
    }

    long waiting() {
        return line.size();
    }

    long unwrittenUnits() {
        return unwritten.values().stream()
                .filter(ticket -> ticket.admitted)
                .mapToLong(ticket -> ticket.quantity)
                .sum();
    }

    String enter(UUID person, String request, int wanted, boolean acceptsFewer) {
        var asked = new Asked(wanted, acceptsFewer);
        if (state.equals("CLOSED")) {
            return "CLOSED";
        }
        var stand = stands.get(person);
        if (stand != null && stand.live != null) {
            if (unwritten.containsKey(stand.live.number)) {
                return "UNWRITTEN";
            }
            if (!stand.live.admitted) {
                boolean isOther =
                        !request.isEmpty()
                                && request.equals(stand.live.request)
                                && !asked.equals(stand.live.asked);
                return isOther ? "KEY_REUSED" : "WAITING " + (line.indexOf(person) + 1);
            }
        }
        var before = answered.get(person + request);
        if (before != null) {
            return before.equals(asked) ? "SAME" : "KEY_REUSED";
        }
        if (stand != null
                && (stand.live != null
                        || (stand.bought > 0 && stand.bought + wanted > perPerson))) {
            return "ALREADY";
        }
        if (state.equals("PAUSED")) {
            return "PAUSED";
        }
        if (wanted > perPerson) {
            return "TOO_MANY " + perPerson;
        }
        boolean fits = free >= asked.least() && line.isEmpty();
        if (!fits && (!hasQueue || isTooMuch(asked.least()))) {
            return "SOLD_OUT";
        }
        var mine = stand == null ? new Stand() : stand;
        stands.put(person, mine);
        mine.live = new Ticket(++tickets, asked, request);
        if (fits) {
            admit(person, mine.live);
            return "ADMITTED " + mine.live.number;
        }
        line.add(person);
        unwritten.put(mine.live.number, mine.live);
        return "JOINED " + line.size();
    }

    /// @return the tickets that were admitted or left the queue
    List<Long> leave(UUID person) {
        line.remove(person);
        forget(person);
        return serve();
    }

    boolean waits(UUID person) {
        return line.contains(person);
    }

    List<Long> end(UUID person, long number, int units, int back, AdmissionState what) {
        var before = ended.get(number);
        if (before == AdmissionState.RELEASED) {
            return List.of();
        }
        takeBack(Math.max(0, back - givenBack.getOrDefault(number, 0)), before);
        int kept = units - givenBack.merge(number, back, Math::max);
        if (what == AdmissionState.ADMITTED || what == before) {
            return serve();
        }
        ended.put(number, what);
        var stand = stands.get(person);
        if (what == AdmissionState.SOLD) {
            held -= kept;
            sold += kept;
            if (stand != null && stand.live != null && stand.live.number == number) {
                stand.bought += units;
                stand.live = null;
            }
            return serve();
        }
        takeBack(kept, before);
        if (before == AdmissionState.SOLD && stand != null) {
            stand.bought -= units;
        } else if (stand != null && stand.live != null && stand.live.number == number) {
            forget(person);
        }
        return serve();
    }

    private void takeBack(int units, @Nullable AdmissionState before) {
        if (before == AdmissionState.SOLD) {
            sold -= units;
        } else {
            held -= units;
        }
        if (state.equals("CLOSED")) {
            withdrawn += units;
        } else {
            free += units;
        }
    }

    List<Long> follow(String newState, long newQuantity) {
        if (state.equals("CLOSED")) {
            return List.of();
        }
        free += newQuantity - quantity;
        quantity = newQuantity;
        state = newState;
        if (state.equals("CLOSED")) {
            withdrawn += free;
            free = 0;
            line.clear();
            return List.of();
        }
        return serve();
    }

    void written(long number) {
        unwritten.remove(number);
    }

    private List<Long> serve() {
        List<Long> served = new ArrayList<>();
        while (state.equals("OPEN") && !line.isEmpty()) {
            var person = line.getFirst();
            var ticket = live(person);
            if (ticket.asked.least() > free && !isTooMuch(ticket.asked.least())) {
                break;
            }
            line.removeFirst();
            if (ticket.asked.least() <= free) {
                admit(person, ticket);
            } else {
                forget(person);
            }
            served.add(ticket.number);
        }
        return served;
    }

    /// Whether more is wanted than there could be, even if all held units were released.
    private boolean isTooMuch(int wanted) {
        return free > 0 && wanted > free + held;
    }

    private Ticket live(UUID person) {
        var stand = stands.get(person);
        if (stand == null || stand.live == null) {
            throw new IllegalStateException("waiting without a ticket");
        }
        return stand.live;
    }

    private void admit(UUID person, Ticket ticket) {
        if (!ticket.request.isEmpty()) {
            answered.put(person + ticket.request, ticket.asked);
        }
        ticket.admitted = true;
        ticket.quantity = (int) Math.min(ticket.quantity, free);
        free -= ticket.quantity;
        held += ticket.quantity;
        unwritten.put(ticket.number, ticket);
    }

    private void forget(UUID person) {
        var stand = stands.get(person);
        if (stand != null) {
            stand.live = null;
        }
    }

    private record Asked(int units, boolean acceptsFewer) {

        int least() {
            return acceptsFewer ? 1 : units;
        }
    }

    private static final class Stand {
        private @Nullable Ticket live;
        private int bought;
    }

    private static final class Ticket {
        private final long number;
        private final Asked asked;
        private int quantity;
        private final String request;
        private boolean admitted;

        private Ticket(long number, Asked asked, String request) {
            this.number = number;
            this.asked = asked;
            this.quantity = asked.units();
            this.request = request;
        }
    }
}
