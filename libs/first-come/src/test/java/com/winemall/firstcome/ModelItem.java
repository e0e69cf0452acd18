package com.winemall.firstcome;

import com.winemall.firstcome.rows.AdmissionState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One item of a [ModelPool].
final class ModelItem {

    final int position;
    final int perPerson;
    private final boolean hasWaitlist;
    private final Map<UUID, PersonState> personStates = new HashMap<>();
    private final List<UUID> waitlist = new ArrayList<>();
    private final Map<Long, AdmissionState> ended = new HashMap<>();
    private final Map<Long, Ticket> unwritten = new LinkedHashMap<>();

    /// The quantity of each request that was admitted, by person and request key.
    private final Map<String, RequestedUnits> results = new HashMap<>();

    private final Map<Long, Integer> releasedUnits = new HashMap<>();

    String state = "OPEN";
    long quantity;
    long free;
    long held;
    long sold;
    long withdrawn;
    private final AtomicLong tickets;

    ModelItem(int position, long quantity, int perPerson, boolean hasWaitlist, AtomicLong tickets) {
        this.position = position;
        this.tickets = tickets;
        this.quantity = quantity;
        this.free = quantity;
        this.perPerson = perPerson;
        this.hasWaitlist = hasWaitlist;
    }

    long waiting() {
        return waitlist.size();
    }

    boolean isUnwritten(UUID person) {
        var live = stateOf(person).live;
        return live != null && unwritten.containsKey(live.number);
    }

    @Nullable RequestedUnits storedResult(UUID person, String request) {
        return results.get(person + request);
    }

    @Nullable RequestedUnits waitsFor(UUID person, String request) {
        return waits(person) && !request.isEmpty() && request.equals(live(person).request)
                ? live(person).requested
                : null;
    }

    boolean hasEnough(UUID person, int requested) {
        var personState = stateOf(person);
        return personState.live == null
                ? personState.bought > 0 && personState.bought + requested > perPerson
                : personState.live.admitted;
    }

    boolean fits(RequestedUnits requested) {
        return free >= requested.least() && waitlist.isEmpty();
    }

    /// Returns the most that the person could have in the end, if no held unit were paid.
    long possibleFor(UUID person) {
        int bought = stateOf(person).bought;
        long unsold = state.equals("CLOSED") ? 0 : quantity - sold;
        return bought + Math.max(0, Math.min(unsold, perPerson - bought));
    }

    /// Returns how many of the wanted units are free for the person now.
    long freeFor(UUID person, int requested) {
        long most = Math.min(requested, perPerson - stateOf(person).bought);
        return waitlist.isEmpty() ? Math.max(0, Math.min(most, free)) : 0;
    }

    boolean canWaitlist(RequestedUnits requested) {
        return hasWaitlist && !state.equals("CLOSED") && !isTooMuch(requested.least());
    }

    int positionOf(UUID person) {
        return waitlist.indexOf(person) + 1;
    }

    String enter(UUID person, String request, RequestedUnits requested) {
        var ticket = new Ticket(tickets.incrementAndGet(), requested, request);
        stateOf(person).live = ticket;
        if (fits(requested)) {
            admit(person, ticket);
            return "ADMITTED " + ticket.number;
        }
        waitlist.add(person);
        unwritten.put(ticket.number, ticket);
        return "JOINED " + waitlist.size();
    }

    private PersonState stateOf(UUID person) {
        return personStates.computeIfAbsent(person, _ -> new PersonState());
    }

    /// @return the tickets that were admitted or left the waitlist
    List<Long> leave(UUID person) {
        waitlist.remove(person);
        removePerson(person);
        return serve();
    }

    boolean waits(UUID person) {
        return waitlist.contains(person);
    }

    List<Long> end(UUID person, long number, int units, int released, AdmissionState newState) {
        var before = ended.get(number);
        if (before == AdmissionState.RELEASED) {
            return List.of();
        }
        releaseUnits(Math.max(0, released - releasedUnits.getOrDefault(number, 0)), before);
        int kept = units - releasedUnits.merge(number, released, Math::max);
        if (newState == AdmissionState.ADMITTED || newState == before) {
            return serve();
        }
        ended.put(number, newState);
        var personState = personStates.get(person);
        if (newState == AdmissionState.SOLD) {
            held -= kept;
            sold += kept;
            if (personState != null
                    && personState.live != null
                    && personState.live.number == number) {
                personState.bought += units;
                personState.live = null;
            }
            return serve();
        }
        releaseUnits(kept, before);
        if (before == AdmissionState.SOLD && personState != null) {
            personState.bought -= units;
        } else if (personState != null
                && personState.live != null
                && personState.live.number == number) {
            removePerson(person);
        }
        return serve();
    }

    private void releaseUnits(int units, @Nullable AdmissionState before) {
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

    List<Long> sync(String newState, long newQuantity) {
        if (state.equals("CLOSED")) {
            return List.of();
        }
        free += newQuantity - quantity;
        quantity = newQuantity;
        state = newState;
        if (state.equals("CLOSED")) {
            withdrawn += free;
            free = 0;
            waitlist.clear();
            return List.of();
        }
        return serve();
    }

    void written(long number) {
        unwritten.remove(number);
    }

    private List<Long> serve() {
        List<Long> served = new ArrayList<>();
        while (state.equals("OPEN") && !waitlist.isEmpty()) {
            var person = waitlist.getFirst();
            var ticket = live(person);
            if (ticket.requested.least() > free && !isTooMuch(ticket.requested.least())) {
                break;
            }
            waitlist.removeFirst();
            if (ticket.requested.least() <= free) {
                admit(person, ticket);
            } else {
                removePerson(person);
            }
            served.add(ticket.number);
        }
        return served;
    }

    /// Whether more is wanted than there could be, even if all held units were released.
    private boolean isTooMuch(int requested) {
        return free > 0 && requested > free + held;
    }

    private Ticket live(UUID person) {
        var personState = personStates.get(person);
        if (personState == null || personState.live == null) {
            throw new IllegalStateException("waiting without a ticket");
        }
        return personState.live;
    }

    private void admit(UUID person, Ticket ticket) {
        if (!ticket.request.isEmpty()) {
            results.put(person + ticket.request, ticket.requested);
        }
        ticket.admitted = true;
        ticket.quantity = (int) Math.min(ticket.quantity, free);
        free -= ticket.quantity;
        held += ticket.quantity;
        unwritten.put(ticket.number, ticket);
    }

    private void removePerson(UUID person) {
        var personState = personStates.get(person);
        if (personState != null) {
            personState.live = null;
        }
    }

    record RequestedUnits(int units, boolean acceptsFewer) {

        int least() {
            return acceptsFewer ? 1 : units;
        }
    }

    private static final class PersonState {
        private @Nullable Ticket live;
        private int bought;
    }

    private static final class Ticket {
        private final long number;
        private final RequestedUnits requested;
        private int quantity;
        private final String request;
        private boolean admitted;

        private Ticket(long number, RequestedUnits requested, String request) {
            this.number = number;
            this.requested = requested;
            this.quantity = requested.units();
            this.request = request;
        }
    }
}
