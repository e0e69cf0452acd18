package com.winemall.firstcome;

import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.Wave.Holdback;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A simple model of one item that opens in waves, each with a lottery. [ModelPool] has the rules
/// that do not depend on the time.
final class ModelWaves {

    /// The units of each winner.
    final Map<UUID, Integer> held = new HashMap<>();

    final List<Request> waitlist = new ArrayList<>();

    /// What has happened to admissions and lots, in its order.
    final List<String> changes = new ArrayList<>();

    private final long quantity;
    private final boolean hasWaitlist;
    private final Duration window;
    private final List<Holdback> holdbacks;
    private final Map<UUID, Lot> lots = new HashMap<>();

    /// The opening after the last draw in which lots have lost.
    private @Nullable Instant openingAfterLosses;

    /// The units that the waitlist cannot get, because it is that of an earlier wave.
    private long keptFromWaitlist;

    ModelWaves(long quantity, boolean hasWaitlist, Duration window, List<Holdback> holdbacks) {
        this.quantity = quantity;
        this.hasWaitlist = hasWaitlist;
        this.window = window;
        this.holdbacks = holdbacks;
    }

    /// Draws the lots that are due, and then decides about a request.
    String enter(Request request, Instant now) {
        for (var lot = dueLot(now); lot.isPresent(); lot = dueLot(now)) {
            draw(lot.get());
        }
        endWaitlistOfWave(now);
        return isIn(request.person()) ? "ALREADY" : decide(request, now, false);
    }

    void leave(UUID person) {
        if (lots.remove(person) != null) {
            changes.add("LOT LEFT " + person);
        }
        if (waitlist.removeIf(it -> it.person().equals(person))) {
            changes.add("LEFT " + person);
            serve();
        }
    }

    void release(UUID winner) {
        held.remove(winner);
        serve();
    }

    long free() {
        return quantity - heldUnits();
    }

    private Optional<Lot> dueLot(Instant now) {
        return lots.values().stream()
                .filter(it -> !it.drawAt().isAfter(now))
                .min(Comparator.comparing(Lot::drawAt).thenComparing(it -> it.request().lot()));
    }

    private void draw(Lot lot) {
        var person = lot.request().person();
        endWaitlistOfWave(lot.drawAt());
        lots.remove(person);
        if (!isIn(person)) {
            decide(lot.request(), lot.drawAt(), true);
        }
        changes.add("LOT DRAWN " + person);
    }

    private String decide(Request request, Instant at, boolean isDrawn) {
        if (request.opensAt().isAfter(at)) {
            return takesLots(request.opensAt(), at)
                    ? addLot(request, request.opensAt())
                    : "NOT_OPEN";
        }
        var nextWave =
                holdbacks.stream()
                        .filter(it -> it.until().isAfter(at))
                        .findFirst()
                        .filter(it -> it.units() > 0);
        long kept = nextWave.map(Holdback::units).orElse(0L);
        long available = free() - kept;
        boolean fits = waitlist.isEmpty() && request.least() <= available;
        boolean isWideDraw = isDrawn && window.compareTo(Lottery.WINDOW_MIN) > 0;
        if (nextWave.isPresent()) {
            var opening = nextWave.get().until();
            if (isWideDraw && !fits) {
                openingAfterLosses = opening;
            }
            if (takesLots(opening, at) && (!fits || opening.equals(openingAfterLosses))) {
                return addLot(request, opening);
            }
        }
        if (fits) {
            admit(request, available);
            return "ADMITTED";
        }
        if (!(isWideDraw || hasWaitlist && kept == 0) || wantsTooMuch(request, available)) {
            return "SOLD_OUT";
        }
        keptFromWaitlist = kept;
        waitlist.add(request);
        changes.add("JOINED " + request.person());
        return "JOINED";
    }

    private boolean takesLots(Instant opening, Instant at) {
        return !opening.minus(window).isAfter(at);
    }

    /// A person's first request counts.
    private String addLot(Request request, Instant drawAt) {
        lots.putIfAbsent(request.person(), new Lot(request, drawAt));
        changes.add("LOT UNDRAWN " + request.person());
        return "IN_LOTTERY";
    }

    /// The losers of a wave wait only until the next lottery takes lots.
    private void endWaitlistOfWave(Instant at) {
        if (keptFromWaitlist > 0 && takesLots(openingAfterLosses, at)) {
            waitlist.forEach(it -> changes.add("LEFT " + it.person()));
            waitlist.clear();
            keptFromWaitlist = 0;
        }
    }

    private void serve() {
        while (!waitlist.isEmpty()) {
            var first = waitlist.getFirst();
            long available = free() - keptFromWaitlist;
            if (first.least() <= available) {
                admit(first, available);
            } else if (wantsTooMuch(first, available)) {
                changes.add("LEFT " + first.person());
            } else {
                return;
            }
            waitlist.removeFirst();
        }
    }

    private void admit(Request request, long available) {
        int units = (int) Math.min(request.units(), available);
        held.put(request.person(), units);
        changes.add("ADMITTED " + request.person() + " " + units);
    }

    private boolean wantsTooMuch(Request request, long available) {
        return available > 0 && request.least() > available + heldUnits();
    }

    private long heldUnits() {
        return held.values().stream().mapToLong(it -> it).sum();
    }

    private boolean isIn(UUID person) {
        return held.containsKey(person)
                || waitlist.stream().anyMatch(it -> it.person().equals(person));
    }

    /// @param lot the lower one is drawn first
    /// @param opensAt the opening of the person's wave
    record Request(UUID person, String lot, Instant opensAt, int units, boolean acceptsFewer) {

        int least() {
            return acceptsFewer ? 1 : units;
        }
    }

    private record Lot(Request request, Instant drawAt) {}
}
