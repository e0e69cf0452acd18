package com.winemall.gateway.overload;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// The queue of the [WaitingRoom]: a token bucket whose tokens go to the oldest [Ticket].
///
/// Requests near the head are held (long polling), and only a held request can get a token, so an
/// abandoned ticket blocks no other. Time passes only through [#advance].
///
/// Thread-safe.
@Component
public class AdmissionQueue {

    static final int BURST = 200;
    static final int PLACES_PER_ADDRESS_MAX = 250;
    private static final int PLACES_MAX = 100_000;

    /// The requests of this many visitors are held. Those further back need no connection.
    static final int HEAD = 3_000;

    /// A new visitor looks at a blank tab while the request is held.
    private static final int FIRST_HOLD_SECONDS = 2;

    /// During a refresh, the browser still shows the previous page. Some proxies time out at 30 s.
    private static final int HOLD_SECONDS = 25;

    private static final int REFRESH_SECONDS_MAX = 45;

    /// Refreshes are timed for at least this rate, so that visitors return before they are due even
    /// if a throttled rate recovers.
    private static final int ASSUMED_RATE_MIN = 350;

    /// Stretches the refresh interval while the refreshes themselves overload the gateway.
    private static final int BACKPRESSURE_FACTOR = 3;

    /// A visitor who is this late is no longer counted. The ticket still restores the place.
    private static final int GRACE_SECONDS = 10;

    private static final long SECOND = 1_000;

    private final NavigableMap<Ticket, Place> places = new TreeMap<>();
    private final NavigableMap<Ticket, Hold> holds = new TreeMap<>();
    private final Quota quota;
    private double rate = AdmissionRate.MAX;
    private double tokens = BURST;
    private long nowMillis;
    private long sweptAtMillis;
    private int admittedSinceSweep;
    private boolean isBackpressured;

    AdmissionQueue(QuotaFactory quotas) {
        this.quota = quotas.create("waiting-room", PLACES_MAX, PLACES_PER_ADDRESS_MAX);
    }

    /// Takes a token if one is available. There is none while a request is held, so the caller
    /// cannot jump the queue.
    public synchronized boolean tryAdmit() {
        if (tokens < 1) {
            return false;
        }
        tokens--;
        return true;
    }

    /// Queues a request. Cancelling the result abandons the request, but not the place.
    ///
    /// @param isNew whether the visitor has not seen the waiting page yet
    synchronized CompletableFuture<Admission> join(Ticket ticket, Client client, boolean isNew) {
        var place = placeOf(ticket, client);
        if (place == null) {
            return CompletableFuture.completedFuture(new Admission.Full(HOLD_SECONDS));
        }
        var other = holds.get(ticket);
        if (other != null && !other.result().isCancelled()) {
            return CompletableFuture.completedFuture(waiting(place, FIRST_HOLD_SECONDS));
        }
        int ahead = aheadOf(place);
        // Spare tokens go to any returning visitor, because those ahead may have left.
        if (isNew ? ahead > rate * FIRST_HOLD_SECONDS : ahead >= HEAD && tokens < BURST) {
            return CompletableFuture.completedFuture(waiting(place, refreshSeconds(ahead)));
        }
        if (tryAdmit()) {
            remove(ticket);
            return CompletableFuture.completedFuture(new Admission.Admitted());
        }
        int seconds = isNew ? FIRST_HOLD_SECONDS : HOLD_SECONDS;
        var hold = new Hold(place, nowMillis + seconds * SECOND, new CompletableFuture<>());
        extendExpiry(place, seconds);
        holds.put(ticket, hold);
        return hold.result();
    }

    /// Adds the tokens for the elapsed time, and responds to the requests that are due.
    ///
    /// @param newRate the admission rate, in visitors per second
    public void advance(Duration elapsed, double newRate) {
        List<Runnable> responses = new ArrayList<>();
        synchronized (this) {
            rate = newRate;
            nowMillis += elapsed.toMillis();
            tokens = Math.min(BURST, tokens + rate * elapsed.toMillis() / SECOND);
            admitOldest(responses);
            if (nowMillis - sweptAtMillis >= SECOND) {
                endExpiredHolds(responses);
                sweep();
            }
        }
        // Responding writes documents, which the event loops must not wait for.
        responses.forEach(Runnable::run);
    }

    synchronized void setBackpressure(boolean isOn) {
        isBackpressured = isOn;
    }

    /// The number of waiting visitors.
    public int size() {
        return (int) quota.used();
    }

    /// The number of held requests.
    public synchronized int held() {
        return holds.size();
    }

    private void admitOldest(List<Runnable> responses) {
        while (tokens >= 1 && !holds.isEmpty()) {
            var hold = holds.pollFirstEntry().getValue();
            if (!hold.result().isCancelled()) {
                tokens--;
                remove(hold.place().ticket);
                responses.add(() -> hold.result().complete(new Admission.Admitted()));
            }
        }
    }

    private void endExpiredHolds(List<Runnable> responses) {
        for (var all = holds.values().iterator(); all.hasNext(); ) {
            var hold = all.next();
            if (hold.untilMillis() <= nowMillis) {
                all.remove();
                int seconds = isBackpressured ? refreshSeconds(aheadOf(hold.place())) : 1;
                var waiting = waiting(hold.place(), seconds);
                responses.add(() -> hold.result().complete(waiting));
            }
        }
    }

    /// Drops abandoned places and numbers the others, so that a request need not count them.
    private void sweep() {
        int position = 0;
        for (var all = places.values().iterator(); all.hasNext(); ) {
            var place = all.next();
            if (place.expiresAtMillis <= nowMillis) {
                all.remove();
                place.lease.close();
            } else {
                place.position = position++;
            }
        }
        sweptAtMillis = nowMillis;
        admittedSinceSweep = 0;
    }

    private @Nullable Place placeOf(Ticket ticket, Client client) {
        var place = places.get(ticket);
        var lease = place == null ? quota.tryTake(client) : null;
        if (lease != null) {
            var previous = places.lowerEntry(ticket);
            place = new Place(ticket, lease);
            place.position =
                    previous == null ? admittedSinceSweep : previous.getValue().position + 1;
            places.put(ticket, place);
        }
        return place;
    }

    private void remove(Ticket ticket) {
        var place = places.remove(ticket);
        if (place != null) {
            place.lease.close();
            admittedSinceSweep++;
        }
    }

    private Admission waiting(Place place, int refreshSeconds) {
        extendExpiry(place, refreshSeconds);
        int ahead = aheadOf(place);
        int percent = 100 - 100 * (ahead + 1) / (place.ticket.aheadOnArrival() + 1);
        return new Admission.Waiting(ahead, Math.max(0, percent), refreshSeconds);
    }

    /// A visitor returns at about half of the wait. An early request is held, but a late one leaves
    /// the shop idle.
    private int refreshSeconds(int ahead) {
        double seconds = ahead / Math.max(ASSUMED_RATE_MIN, 2 * rate);
        int interval = Math.clamp((long) seconds, 1, REFRESH_SECONDS_MAX);
        return isBackpressured ? BACKPRESSURE_FACTOR * interval : interval;
    }

    private void extendExpiry(Place place, int seconds) {
        place.expiresAtMillis =
                Math.max(place.expiresAtMillis, nowMillis + (seconds + GRACE_SECONDS) * SECOND);
    }

    private int aheadOf(Place place) {
        return Math.max(0, place.position - admittedSinceSweep);
    }

    private record Hold(Place place, long untilMillis, CompletableFuture<Admission> result) {}

    private static final class Place {
        final Ticket ticket;
        final Quota.Lease lease;
        long expiresAtMillis;

        /// The position at the last sweep.
        int position;

        Place(Ticket ticket, Quota.Lease lease) {
            this.ticket = ticket;
            this.lease = lease;
        }
    }
}
