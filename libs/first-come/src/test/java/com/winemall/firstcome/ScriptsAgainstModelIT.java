package com.winemall.firstcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.pool.StreamEntry.Change;
import com.winemall.firstcome.pool.StreamEntry.Changed;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.RedisPool;
import com.winemall.firstcome.redis.ScriptReply;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.ItemRow;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.firstcome.rows.UnsyncedEnd;
import com.winemall.redis.FailoverRedisClient;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.script.RedisScript;

/// Random calls of the scripts and of a simple model must have the same results.
@NeedsBackends
class ScriptsAgainstModelIT {

    private static final int GAMES = 100;
    private static final int GAMES_WITH_ONE_ITEM = 80;
    private static final int CALLS = 200;

    private static LettuceConnectionFactory connections;
    private static FailoverRedisClient redis;
    private static PoolScriptClient scripts;

    @BeforeAll
    static void connect() {
        connections = new LettuceConnectionFactory("127.0.0.1", Backends.get().redisPort());
        connections.afterPropertiesSet();
        connections.start();
        redis = new FailoverRedisClient(connections);
        redis.start();
        scripts = new PoolScriptClient(redis, UUID::randomUUID, FirstComeLimits.DEFAULT);
    }

    @AfterAll
    static void disconnect() {
        redis.stop();
        connections.destroy();
    }

    @Test
    void random_calls_get_the_same_replies_as_from_the_model() {
        playEvery(5);
    }

    @Test
    @Tag("nightly")
    void the_replies_are_the_same_in_all_games() {
        playEvery(1);
    }

    @Test
    void an_outage_between_two_scripts_keeps_the_decisions_of_the_first() {
        var calls = new AtomicInteger();
        var failing =
                new FailoverRedisClient(connections) {
                    @Override
                    public List<Object> run(
                            RedisScript<?> script, List<String> keys, String... arguments) {
                        if (calls.incrementAndGet() == 2) {
                            throw new RedisConnectionFailureException("down");
                        }
                        return redis.run(script, keys, arguments);
                    }
                };
        var clicks =
                TestPools.people(3 * PoolScriptClient.CHUNK).stream()
                        .map(TestPools::arrival)
                        .toList();

        var entered =
                new PoolScriptClient(failing, UUID::randomUUID, FirstComeLimits.DEFAULT)
                        .enter(new Game(0).poolId, clicks, null, UUID::toString, () -> "seed");

        assertThat(entered.entries()).flatMap(StreamEntry::changes).hasSize(PoolScriptClient.CHUNK);
        assertThat(entered.replies().subList(PoolScriptClient.CHUNK, clicks.size()))
                .allMatch(it -> it.text(0).equals("NOT_READY"));
    }

    private static void playEvery(int step) {
        var games = IntStream.range(0, GAMES / step).mapToObj(i -> new Game(i * step)).toList();

        games.parallelStream().forEach(Game::play);

        assertThat(games)
                .anyMatch(it -> it.rejectedInBulk > 0)
                .anyMatch(it -> it.joinedInRange > 0);
    }

    private static final class Game {

        private final String name;
        private final Random random;
        private final UUID poolId = UUID.randomUUID();
        private final boolean hasWaitlist;
        private final int perPerson;
        private final List<UUID> people = TestPools.people(12);
        private final ModelPool model = new ModelPool();
        private final Map<Long, Admission> admitted = new HashMap<>();
        private final List<StreamEntry> unwritten = new ArrayList<>();
        private final List<String> calls = new ArrayList<>();

        /// The units by which the pool has shrunk, which admissions may have had already.
        private long overbooked;

        private int rejectedInBulk;
        private long joinedInRange;

        private Game(int seed) {
            this.name = "seed " + seed;
            this.random = new Random(seed);
            // The first boolean of a Random is true for all small seeds.
            this.hasWaitlist = seed % 2 == 0;
            this.perPerson = 1 + random.nextInt(3);
            for (int i = 0; i < (seed < GAMES_WITH_ONE_ITEM ? 1 : 3); i++) {
                model.add(random.nextInt(12), perPerson, hasWaitlist);
            }
            model.minimum = seed % 3 == 1 ? 2 + seed % 4 : 0;
            scripts.rebuild(row(), 0, 0, Instant.EPOCH);
            scripts.finish(row());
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
            if (dice < 35) {
                enter();
            } else if (dice < 45) {
                rejectBacklog();
            } else if (dice < 60) {
                acknowledge();
            } else if (dice < 80) {
                end();
            } else if (dice < 90) {
                leave();
            } else if (dice < 99) {
                sync(random.nextBoolean() ? "OPEN" : "PAUSED", random.nextInt(4) - 1);
            } else if (random.nextInt(5) == 0) {
                sync("CLOSED", 0);
            }
        }

        /// One script decides a batch, while the model decides its clicks one by one. A batch can
        /// come from any gateway, have a person twice, and follow a unit that has come back.
        private void enter() {
            var first = click();
            boolean isAlike = random.nextBoolean();
            var batch =
                    Stream.iterate(first, _ -> isAlike ? clickLike(first) : click())
                            .limit(random.nextBoolean() ? 1 : 2 + random.nextInt(8))
                            .toList();
            var entered = scripts.enter(poolId, batch, null, UUID::toString, () -> "seed");
            entered.entries().forEach(this::note);
            joinedInRange +=
                    entered.replies().stream().filter(it -> it.hasEntry(1)).count()
                            - entered.entries().size();

            assertThat(entered.replies().stream().map(this::reported))
                    .as(this::story)
                    .containsExactlyElementsOf(batch.stream().map(this::enterModel).toList());
        }

        /// A bulk rejection must be what the model would have returned to each of these people
        /// alone, whatever other gateways have sent and whichever units have come back since the
        /// gateway's last batch.
        private void rejectBacklog() {
            var backlog = people.stream().map(it -> new BacklogEntry(0, it, anyRequest())).toList();
            var oneOfEach = model.items.stream().map(_ -> 1).toList();
            note("reject the backlog");

            scripts.reject(poolId, backlog).stream()
                    .mapToObj(backlog::get)
                    .forEach(it -> {
                        rejectedInBulk++;
                        assertThat(model.enter(it.person(), it.request(), oneOfEach, true))
                                .as(this::story)
                                .isEqualTo("SOLD_OUT");
                    });
        }

        private String anyRequest() {
            return random.nextBoolean() ? "" : "request|" + random.nextInt(3);
        }

        private String enterModel(Arrival click) {
            return model.enter(
                    click.person(),
                    Objects.requireNonNullElse(click.request(), ""),
                    click.lines().stream().map(Arrival.Line::quantity).toList(),
                    click.acceptsFewer());
        }

        /// Most clicks of a real batch request the same.
        private Arrival clickLike(Arrival other) {
            var person = anybody();
            var request = anyRequest();
            note("enter " + people.indexOf(person) + " alike " + request);
            return new Arrival(
                    person,
                    UUID.randomUUID(),
                    request.isEmpty() ? null : request,
                    other.lines(),
                    other.minimum(),
                    other.acceptsFewer(),
                    null,
                    null,
                    other.lotteryWindow());
        }

        private Arrival click() {
            var person = anybody();
            var request = anyRequest();
            int surely = random.nextInt(model.items.size());
            var requested =
                    model.items.stream()
                            .map(it ->
                                    it.position == surely
                                            ? 1 + random.nextInt(3)
                                            : random.nextInt(perPerson + 1))
                            .toList();
            boolean acceptsFewer = random.nextInt(3) == 0;
            note(
                    "enter "
                            + people.indexOf(person)
                            + (acceptsFewer ? " up to " : " ")
                            + requested
                            + " "
                            + request);

            return new Arrival(
                    person,
                    UUID.randomUUID(),
                    request.isEmpty() ? null : request,
                    model.items.stream()
                            .map(it ->
                                    new Arrival.Line(
                                            it.position, requested.get(it.position), 1, null))
                            .toList(),
                    model.minimum,
                    acceptsFewer,
                    null,
                    null,
                    Lottery.WINDOW_MIN);
        }

        private String reported(ScriptReply reply) {
            return switch (reply.text(0)) {
                case "ADMITTED", "JOINED" -> {
                    var entry = reply.entry(1);
                    assertThat(entry.changes().getFirst().change()).hasToString(reply.text(0));
                    yield entry.changes().stream()
                            .map(it ->
                                    it.change()
                                            + " "
                                            + (it.units() > 0
                                                    ? it.admission().ticket()
                                                    : it.position()))
                            .collect(Collectors.joining(", "));
                }
                case "WAITLISTED" -> "WAITLISTED " + new TreeMap<>(reply.positions(1));
                case "TOO_MANY", "BELOW_MINIMUM" -> reply.text(0) + " " + reply.number(1);
                default -> reply.text(0);
            };
        }

        private void end() {
            if (admitted.isEmpty()) {
                return;
            }
            var tickets = admitted.keySet().stream().sorted().toList();
            var admission = admitted.get(tickets.get(random.nextInt(tickets.size())));
            var newState =
                    List.of(AdmissionState.ADMITTED, AdmissionState.SOLD, AdmissionState.RELEASED)
                            .get(random.nextInt(3));
            int released = random.nextBoolean() ? 0 : random.nextInt(admission.quantity() + 1);
            note(newState + " " + admission.ticket() + " less " + released);

            var reply =
                    scripts.end(
                            new UnsyncedEnd(
                                    poolId,
                                    admission.item(),
                                    admission.ticket(),
                                    admission.person(),
                                    admission.quantity(),
                                    released,
                                    newState,
                                    "",
                                    1));

            assertServed(
                    reply.entries(1),
                    model.items
                            .get(admission.item())
                            .end(
                                    admission.person(),
                                    admission.ticket(),
                                    admission.quantity(),
                                    released,
                                    newState));
        }

        private void leave() {
            var person = anybody();
            note("leave " + people.indexOf(person));
            Integer only = random.nextBoolean() ? null : random.nextInt(model.items.size());
            var waitlists =
                    model.items.stream()
                            .filter(it -> it.waits(person) && (only == null || only == it.position))
                            .toList();
            boolean waits = !waitlists.isEmpty();

            var reply = scripts.leave(poolId, person, person.toString(), only);

            assertThat(reply.text(0)).as(this::story).isEqualTo(waits ? "LEFT" : "NOT_ENTERED");
            if (waits) {
                var entries = reply.entries(1);
                assertThat(entries.getFirst().changes())
                        .hasSameSizeAs(waitlists)
                        .extracting(Changed::change)
                        .containsOnly(Change.LEFT);
                unwritten.add(entries.getFirst());
                assertServed(
                        entries.subList(1, entries.size()),
                        waitlists.stream().flatMap(it -> it.leave(person).stream()).toList());
            }
        }

        private void sync(String state, int more) {
            note("follow " + state + " +" + more);
            boolean closes = state.equals("CLOSED") && !model.state.equals("CLOSED");
            model.state = model.state.equals("CLOSED") ? "CLOSED" : state;
            int changed = random.nextInt(model.items.size());
            boolean closesAlone = model.items.size() > 1 && random.nextInt(15) == 0;
            List<Long> served = new ArrayList<>();
            for (var it : model.items) {
                long before = it.quantity;
                served.addAll(
                        it.position == changed
                                ? it.sync(
                                        closesAlone ? "CLOSED" : state, Math.max(0, before + more))
                                : it.sync(state, before));
                overbooked += Math.max(0, before - it.quantity);
            }
            var entries = scripts.update(row()).entries(1);
            if (closes) {
                assertThat(entries)
                        .as(this::story)
                        .singleElement()
                        .isInstanceOf(StreamEntry.Closing.class);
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

            for (var changed : changes(written).toList()) {
                long ticket = changed.admission().ticket();
                if (changes(unwritten)
                        .noneMatch(
                                next -> next.admission().ticket() == ticket && next.units() > 0)) {
                    model.items.get(changed.admission().item()).written(ticket);
                }
            }
        }

        private static Stream<Changed> changes(List<StreamEntry> entries) {
            return entries.stream().flatMap(it -> it.changes().stream());
        }

        private void assertServed(List<StreamEntry> entries, List<Long> expected) {
            entries.forEach(this::note);
            assertThat(
                            entries.stream()
                                    .map(entry -> ((Changed) entry).admission().ticket())
                                    .toList())
                    .as(this::story)
                    .isEqualTo(expected);
        }

        private void compare() {
            var pool = scripts.read(poolId);
            assertThat(List.of(pool.state(), pool.entries()))
                    .as(this::story)
                    .isEqualTo(List.of(model.state, (long) unwritten.size()));
            for (var it : model.items) {
                var item = pool.item(it.position);
                long unwrittenUnits =
                        changes(unwritten)
                                .filter(change -> change.admission().item() == it.position)
                                .mapToLong(Changed::units)
                                .sum();
                assertThat(item)
                        .as(this::story)
                        .isEqualTo(
                                new RedisPool.Item(
                                        !it.state.equals("CLOSED"),
                                        it.waiting(),
                                        it.quantity,
                                        it.free,
                                        it.held,
                                        it.sold,
                                        it.withdrawn,
                                        unwrittenUnits));
                assertThat(item.free() + item.held() + item.sold() + item.withdrawn())
                        .as(this::story)
                        .isEqualTo(item.quantity());
                assertThat(item.free() + overbooked).as(this::story).isNotNegative();
            }
        }

        private void note(StreamEntry entry) {
            unwritten.add(entry);
            entry.changes().stream()
                    .filter(it -> it.units() > 0)
                    .forEach(it -> admitted.put(it.admission().ticket(), it.admission()));
        }

        private void note(String call) {
            calls.add(call);
        }

        private String story() {
            return name
                    + ", line "
                    + hasWaitlist
                    + ", per person "
                    + perPerson
                    + ": "
                    + String.join(
                            ", ", calls.subList(Math.max(0, calls.size() - 30), calls.size()));
        }

        private UUID anybody() {
            return people.get(random.nextInt(people.size()));
        }

        private PoolRow row() {
            return new PoolRow(
                    poolId,
                    model.items.stream()
                            .map(it ->
                                    new ItemRow(
                                            poolId,
                                            it.position,
                                            it.quantity,
                                            0,
                                            perPerson,
                                            PoolState.valueOf(it.state)))
                            .toList(),
                    hasWaitlist,
                    0,
                    Instant.EPOCH,
                    null,
                    PoolState.valueOf(model.state),
                    null,
                    1);
        }
    }
}
