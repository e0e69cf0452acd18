package com.winemall.simulation;

import static java.util.stream.Collectors.joining;

import com.winemall.contracts.Message;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Delivers messages: some are lost, duplicated, late or out of order, and the broker may be down
/// for longer than a payment window. Processes may crash at any commit; then the message is
/// redelivered.
final class Network {

    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<String> trace = new ArrayList<>();
    private final boolean traced;
    private final Instant faultsEnd;
    private final Consumer<Message> observers;

    private final Duration watermarkLag;
    private final List<Downtime> downtimes = new ArrayList<>();
    private Instant now;
    private long sequence;

    /// @param observers a listener that receives each message at least once
    Network(
            Random random,
            Instant start,
            Duration faultPeriod,
            boolean traced,
            Consumer<Message> observers) {
        this.random = random;
        this.now = start;
        this.faultsEnd = start.plus(faultPeriod);
        this.traced = traced;
        this.observers = observers;
        this.watermarkLag =
                happens(25) ? some((int) ResendWatermark.LAG_MAX.toMillis()) : Duration.ZERO;
    }

    /// The broker is down in between.
    void brokerIsDown(Instant from, Duration length) {
        downtimes.add(new Downtime(_ -> true, from, from.plus(length)));
    }

    /// The service consumes nothing in between.
    void isDown(SimulatedService service, Instant from, Duration length) {
        downtimes.add(new Downtime(service::equals, from, from.plus(length)));
    }

    Instant now() {
        return now;
    }

    List<String> trace() {
        return trace;
    }

    /// The text is only made if the trace is recorded.
    void log(Object... words) {
        if (traced) {
            trace.add(now + " " + Stream.of(words).map(String::valueOf).collect(joining(" ")));
        }
    }

    /// How far consumer lag keeps the [ResendWatermark] behind the clock.
    Duration watermarkLag() {
        return injectsFaults() ? watermarkLag : Duration.ZERO;
    }

    boolean injectsFaults() {
        return now.isBefore(faultsEnd);
    }

    /// A random failure with this probability, while failures are on.
    boolean happens(int percent) {
        return injectsFaults() && random.nextInt(100) < percent;
    }

    /// A random time in milliseconds.
    Duration some(int millisMax) {
        return Duration.ofMillis(random.nextInt(millisMax));
    }

    void at(Instant time, Runnable action) {
        events.add(new Event(time.isBefore(now) ? now : time, sequence++, action));
    }

    void after(Duration delay, Runnable action) {
        at(now.plus(delay), action);
    }

    /// Runs until there are no more events, or until this time.
    void runUntil(Instant end) {
        while (!events.isEmpty() && !events.peek().time.isAfter(end)) {
            var event = events.poll();
            now = event.time;
            event.action.run();
        }
    }

    /// Runs a transaction that is not redelivered: a request, a polling job, a response. The
    /// process may crash before the commit, or after it and before sending; then the sweepers send
    /// the rest.
    void act(Supplier<SimulatedService.Following> action) {
        if (happens(4)) {
            log("dies", "before it commits");
            return;
        }
        boolean dies = happens(4);
        action.get().send(this, dies);
    }

    /// Sends replies. A crash before this call loses them.
    void send(SimulatedService to, List<? extends Message> messages) {
        messages.forEach(message -> send(to, message));
    }

    /// Sends a message, which may be lost, duplicated or late.
    void send(SimulatedService to, Message message) {
        observers.accept(message);
        boolean withFaults = injectsFaults();
        if (withFaults && random.nextInt(100) < 6) {
            log("LOST", message);
            return;
        }
        int copies = withFaults && random.nextInt(100) < 12 ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            after(delay(withFaults), () -> deliver(to, message));
        }
    }

    /// Sends the rows of an outbox. A crash may delay or duplicate them, but not lose them.
    void sendFromOutbox(SimulatedService to, List<? extends Message> messages) {
        boolean isLeftInOutbox = happens(8);
        for (var message : messages) {
            after(isLeftInOutbox ? Duration.ofSeconds(15) : Duration.ZERO, () -> send(to, message));
        }
    }

    private void deliver(SimulatedService to, Message message) {
        for (var down : downtimes) {
            if (down.affects.test(to) && !now.isBefore(down.from) && now.isBefore(down.until)) {
                at(down.until.plus(some(500)), () -> deliver(to, message));
                return;
            }
        }
        switch (crash()) {
            case NONE -> {
                log(to.name(), "←", message);
                to.handle(message).send(this, false);
            }
            case BEFORE_COMMIT -> {
                log(to.name(), "dies before it commits", message);
                redeliver(to, message);
            }
            case BEFORE_SEND -> {
                log(to.name(), "dies before it sends", message);
                to.handle(message).send(this, true);
                redeliver(to, message);
            }
            case BEFORE_OFFSET -> {
                log(to.name(), "dies before it commits the offset", message);
                to.handle(message).send(this, false);
                redeliver(to, message);
            }
        }
    }

    private void redeliver(SimulatedService to, Message message) {
        after(Duration.ofMillis(500 + random.nextInt(5_000)), () -> deliver(to, message));
    }

    private Crash crash() {
        if (!happens(8)) {
            return Crash.NONE;
        }
        return Crash.values()[1 + random.nextInt(3)];
    }

    private Duration delay(boolean withFaults) {
        if (withFaults && random.nextInt(100) < 6) {
            return Duration.ofMillis(random.nextInt(90_000));
        }
        return Duration.ofMillis(1 + random.nextInt(withFaults ? 400 : 20));
    }

    private record Downtime(Predicate<SimulatedService> affects, Instant from, Instant until) {}

    private enum Crash {
        NONE,
        BEFORE_COMMIT,
        BEFORE_SEND,
        BEFORE_OFFSET
    }

    private record Event(Instant time, long sequence, Runnable action)
            implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            int byTime = time.compareTo(other.time);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }
}
