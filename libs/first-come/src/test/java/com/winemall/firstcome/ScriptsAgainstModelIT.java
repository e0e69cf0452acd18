package com.winemall.firstcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionState;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.Entry;
import com.winemall.firstcome.pool.Entry.Change;
import com.winemall.firstcome.pool.Entry.Changed;
import com.winemall.firstcome.pool.FirstComeSettings;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.PoolRow;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.UnsyncedEnd;
import com.winemall.firstcome.redis.PoolScripts;
import com.winemall.firstcome.redis.ScriptReply;
import com.winemall.redis.Redis;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/// Random calls of the scripts and of a simple model must have the same results.
@NeedsBackends
@Tag("slow")
class ScriptsAgainstModelIT {

    private static final int GAMES = 80;
    private static final int CALLS = 200;

    private static LettuceConnectionFactory connections;
    private static Redis redis;
    private static PoolScripts scripts;

    @BeforeAll
    static void connect() {
        connections = new LettuceConnectionFactory("127.0.0.1", Backends.get().redisPort());
        connections.afterPropertiesSet();
        connections.start();
        redis = new Redis(connections);
        redis.start();
        var settings =
                new FirstComeSettings(
                        null, 500, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);
        scripts = new PoolScripts(redis, UUID::randomUUID, settings);
    }

    @AfterAll
    static void disconnect() {
        redis.stop();
        connections.destroy();
    }

    @Test
    void random_calls_get_the_same_replies_as_from_the_model() {
        for (int seed = 0; seed < GAMES; seed++) {
            new Game(seed).play();
        }
    }

    private static final class Game {

        private final String name;
        private final Random random;
        private final UUID poolId = UUID.randomUUID();
        private final boolean hasQueue;
        private final int perPerson;
        private final List<UUID> people = TestPools.people(12);
        private final ModelPool model;
        private final Map<Long, Admission> admitted = new HashMap<>();
        private final List<Entry> unwritten = new ArrayList<>();
        private final List<String> calls = new ArrayList<>();

        /// The units by which the pool has shrunk, which admissions may have had already.
        private long overbooked;

        private Game(int seed) {
            this.name = "seed " + seed;
            this.random = new Random(seed);
            this.hasQueue = random.nextBoolean();
            this.perPerson = 1 + random.nextInt(3);
            int quantity = random.nextInt(12);
            this.model = new ModelPool(quantity, perPerson, hasQueue);
            scripts.rebuild(row("OPEN", quantity), 0, 0, Instant.EPOCH);
            scripts.finish(row("OPEN", quantity));
        }

        private void play() {
            for (int i = 0; i < CALLS; i++) {
                call();
                compare();
            }
            scripts.expire(poolId, Duration.ofSeconds(1));
        }

        private void call() {
            int dice = random.nextInt(100);
            if (dice < 45) {
                enter();
            } else if (dice < 60) {
                acknowledge();
            } else if (dice < 80) {
                end();
            } else if (dice < 90) {
                leave();
            } else if (dice < 99) {
                follow(random.nextBoolean() ? "OPEN" : "PAUSED", random.nextInt(4) - 1);
            } else if (random.nextInt(5) == 0) {
                follow("CLOSED", 0);
            }
        }

        private void enter() {
            var person = anybody();
            var request = random.nextBoolean() ? "" : "request " + random.nextInt(3);
            int quantity = 1 + random.nextInt(3);
            boolean acceptsFewer = random.nextInt(3) == 0;
            note(
                    "enter "
                            + people.indexOf(person)
                            + (acceptsFewer ? " up to " : " ")
                            + quantity
                            + " "
                            + request);

            var arrival =
                    new Arrival(
                            person,
                            UUID.randomUUID(),
                            request.isEmpty() ? null : request,
                            quantity,
                            acceptsFewer,
                            null,
                            null,
                            null,
                            Lottery.WINDOW_MIN);
            var reply =
                    scripts.enter(poolId, List.of(arrival), null, UUID::toString, () -> "ticket")
                            .replies()
                            .getFirst();

            assertThat(told(reply))
                    .as(story())
                    .isEqualTo(model.enter(person, request, quantity, acceptsFewer));
        }

        private String told(ScriptReply reply) {
            return switch (reply.text(0)) {
                case "ADMITTED" -> {
                    var entry = (Changed) reply.entry(1);
                    note(entry);
                    yield "ADMITTED " + entry.admission().ticket();
                }
                case "JOINED" -> {
                    note(reply.entry(1));
                    yield "JOINED " + reply.number(2);
                }
                case "WAITING", "TOO_MANY" -> reply.text(0) + " " + reply.number(1);
                default -> reply.text(0);
            };
        }

        private void end() {
            if (admitted.isEmpty()) {
                return;
            }
            var tickets = admitted.keySet().stream().sorted().toList();
            var place = admitted.get(tickets.get(random.nextInt(tickets.size())));
            var what =
                    List.of(AdmissionState.ADMITTED, AdmissionState.SOLD, AdmissionState.RELEASED)
                            .get(random.nextInt(3));
            int back = random.nextBoolean() ? 0 : random.nextInt(place.quantity() + 1);
            note(what + " " + place.ticket() + " less " + back);

            var reply =
                    scripts.end(
                            new UnsyncedEnd(
                                    poolId,
                                    place.ticket(),
                                    place.person(),
                                    place.quantity(),
                                    back,
                                    what,
                                    "",
                                    1));

            assertServed(
                    reply.entries(1),
                    model.end(place.person(), place.ticket(), place.quantity(), back, what));
        }

        private void leave() {
            var person = anybody();
            note("leave " + people.indexOf(person));
            boolean waits = model.waits(person);

            var reply = scripts.leave(poolId, person, person.toString());

            assertThat(reply.text(0)).as(story()).isEqualTo(waits ? "LEFT" : "NOT_ENTERED");
            if (waits) {
                var entries = reply.entries(1);
                assertThat(((Changed) entries.getFirst()).change()).isEqualTo(Change.LEFT);
                unwritten.add(entries.getFirst());
                assertServed(entries.subList(1, entries.size()), model.leave(person));
            }
        }

        private void follow(String state, int more) {
            note("follow " + state + " +" + more);
            long quantity =
                    model.state.equals("CLOSED")
                            ? model.quantity
                            : Math.max(0, model.quantity + more);

            overbooked += Math.max(0, model.quantity - quantity);
            var entries = scripts.update(row(state, quantity)).entries(1);

            boolean closes = state.equals("CLOSED") && !model.state.equals("CLOSED");
            var served = model.follow(state, quantity);
            if (closes) {
                assertThat(entries).as(story()).singleElement().isInstanceOf(Entry.Closing.class);
                unwritten.addAll(entries);
            } else {
                assertServed(entries, served);
            }
        }

        private void acknowledge() {
            if (unwritten.isEmpty()) {
                return;
            }
            int count = 1 + random.nextInt(unwritten.size());
            var written = List.copyOf(unwritten.subList(0, count));
            unwritten.subList(0, count).clear();
            note("written " + written.size());

            scripts.stored(poolId, written, Set.of());
            // A repetition changes nothing.
            scripts.stored(poolId, written, Set.of());

            for (var entry : written) {
                if (entry instanceof Changed changed && changed.change() != Change.LEFT) {
                    boolean later =
                            unwritten.stream()
                                    .anyMatch(other ->
                                            other instanceof Changed next
                                                    && next.admission().ticket()
                                                            == changed.admission().ticket()
                                                    && next.change() == Change.ADMITTED);
                    if (!later) {
                        model.written(changed.admission().ticket());
                    }
                } else if (entry instanceof Changed left) {
                    model.written(left.admission().ticket());
                }
            }
        }

        private void assertServed(List<Entry> entries, List<Long> expected) {
            entries.forEach(this::note);
            assertThat(
                            entries.stream()
                                    .map(entry -> ((Changed) entry).admission().ticket())
                                    .toList())
                    .as(story())
                    .isEqualTo(expected);
        }

        private void compare() {
            var pool = scripts.read(poolId);
            assertThat(
                            List.of(
                                    pool.state(),
                                    pool.quantity(),
                                    pool.free(),
                                    pool.held(),
                                    pool.sold(),
                                    pool.withdrawn(),
                                    pool.waiting(),
                                    pool.entries()))
                    .as(story())
                    .isEqualTo(
                            List.of(
                                    model.state,
                                    model.quantity,
                                    model.free,
                                    model.held,
                                    model.sold,
                                    model.withdrawn,
                                    model.waiting(),
                                    (long) unwritten.size()));
            assertThat(pool.unwritten()).as(story()).isEqualTo(unwrittenUnits());
            assertThat(pool.free() + pool.held() + pool.sold() + pool.withdrawn())
                    .as(story())
                    .isEqualTo(pool.quantity());
            assertThat(pool.free() + overbooked).as(story()).isNotNegative();
        }

        private long unwrittenUnits() {
            long units = 0;
            for (var entry : unwritten) {
                units += entry instanceof Changed changed ? changed.units() : 0;
            }
            return units;
        }

        private void note(Entry entry) {
            unwritten.add(entry);
            if (entry instanceof Changed changed && changed.change() == Change.ADMITTED) {
                admitted.put(changed.admission().ticket(), changed.admission());
            }
        }

        private void note(String call) {
            calls.add(call);
        }

        private String story() {
            return name
                    + ", line "
                    + hasQueue
                    + ", per person "
                    + perPerson
                    + ": "
                    + String.join(
                            ", ", calls.subList(Math.max(0, calls.size() - 30), calls.size()));
        }

        private UUID anybody() {
            return people.get(random.nextInt(people.size()));
        }

        private PoolRow row(String state, long quantity) {
            return new PoolRow(
                    poolId,
                    quantity,
                    0,
                    perPerson,
                    hasQueue,
                    0,
                    Instant.EPOCH,
                    null,
                    PoolState.valueOf(state),
                    null,
                    1);
        }
    }
}
