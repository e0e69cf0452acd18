package com.winemall.firstcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.pool.Wave.Holdback;
import com.winemall.firstcome.redis.PoolScriptClient;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.script.RedisScript;

/// Random calls around the openings of three waves must change the scripts' pool like [ModelWaves].
@NeedsBackends
class WavesAgainstModelIT {

    private static final int GAMES = 60;
    private static final int PER_PERSON = 3;

    private static final Instant START = Instant.parse("2030-01-01T12:00:00Z");
    private static final List<Instant> OPENINGS =
            List.of(START, START.plusSeconds(100), START.plusSeconds(200));

    /// The longest begins before the previous wave opens.
    private static final List<Duration> WINDOWS =
            List.of(Lottery.WINDOW_MIN, Duration.ofSeconds(60), Duration.ofSeconds(120));

    /// When calls are made, relative to each opening.
    private static final List<Integer> MILLIS = List.of(-70_000, -30_000, -500, 250, 15_000);

    private static final Map<RedisScript<?>, RedisScript<?>> TIMED_SCRIPTS =
            new ConcurrentHashMap<>();

    private static LettuceConnectionFactory connections;
    private static FailoverRedisClient redis;

    @BeforeAll
    static void connect() {
        connections = new LettuceConnectionFactory("127.0.0.1", Backends.get().redisPort());
        connections.afterPropertiesSet();
        connections.start();
        redis = new FailoverRedisClient(connections);
        redis.start();
    }

    @AfterAll
    static void disconnect() {
        redis.stop();
        connections.destroy();
    }

    @Test
    void lotteries_and_waves_have_the_results_of_the_model() {
        var games = IntStream.range(0, GAMES).mapToObj(Game::new).toList();

        games.forEach(Game::play);

        assertThat(games.stream().flatMap(it -> it.outcomes.stream()).distinct())
                .containsExactlyInAnyOrder(
                        "NOT_OPEN", "IN_LOTTERY", "ADMITTED", "JOINED", "ALREADY", "SOLD_OUT");
    }

    private static final class Game {

        private final int seed;
        private final Random random;
        private final UUID poolId = UUID.randomUUID();
        private final List<UUID> people =
                IntStream.range(0, 12).mapToObj(i -> new UUID(0, i)).toList();
        private final Duration window;
        private final List<Holdback> holdbacks;
        private final ModelWaves model;
        private final PoolScriptClient scripts =
                new PoolScriptClient(new TimedRedis(), UUID::randomUUID, FirstComeLimits.DEFAULT);
        private final Map<UUID, Admission> admitted = new HashMap<>();
        private final List<String> changes = new ArrayList<>();
        private final List<String> outcomes = new ArrayList<>();
        private Instant now = START.minusSeconds(200);

        private Game(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.window = WINDOWS.get(seed % WINDOWS.size());
            boolean hasWaitlist = seed % 2 == 0;
            int last = random.nextInt(4);
            int later = last + random.nextInt(4);
            int quantity = later + 1 + random.nextInt(5);
            this.holdbacks =
                    List.of(
                            new Holdback(OPENINGS.get(1), later),
                            new Holdback(OPENINGS.get(2), last));
            this.model = new ModelWaves(quantity, hasWaitlist, window, holdbacks);
            var item = new ItemRow(poolId, 0, quantity, 0, PER_PERSON, PoolState.OPEN);
            var pool =
                    new PoolRow(
                            poolId,
                            List.of(item),
                            hasWaitlist,
                            0,
                            START,
                            null,
                            PoolState.OPEN,
                            null,
                            1);
            scripts.rebuild(pool, 0, 0, Instant.EPOCH);
            scripts.finish(pool);
        }

        private void play() {
            for (var opening : OPENINGS) {
                for (int millis : MILLIS) {
                    now = opening.plusMillis(millis);
                    for (int calls = random.nextInt(12); calls > 0; calls--) {
                        now = now.plusMillis(1);
                        call(random.nextInt(people.size()));
                        compare();
                    }
                }
            }
            new PoolScriptClient(redis, UUID::randomUUID, FirstComeLimits.DEFAULT).delete(poolId);
        }

        private void call(int index) {
            var person = people.get(index);
            if (model.held.containsKey(person) && random.nextBoolean()) {
                release(admitted.get(person));
            } else if (random.nextInt(8) == 0) {
                leave(person);
            } else {
                enter(person, OPENINGS.get(index % OPENINGS.size()));
            }
        }

        private void enter(UUID person, Instant opening) {
            var request =
                    new ModelWaves.Request(
                            person,
                            lotOf(person),
                            opening,
                            1 + random.nextInt(PER_PERSON),
                            random.nextInt(3) == 0);
            var wave = new Wave(PER_PERSON, opening, holdbacks);
            var arrival =
                    new Arrival(
                            person,
                            UUID.randomUUID(),
                            null,
                            request.units(),
                            request.acceptsFewer(),
                            null,
                            wave,
                            null,
                            window);

            var entered = scripts.enter(poolId, List.of(arrival), null, this::lotOf, () -> "seed");

            store(entered.entries());
            outcomes.add(model.enter(request, now));
            assertThat(outcomeOf(entered.replies().getFirst().text(0)))
                    .as(this::story)
                    .isEqualTo(outcomes.getLast());
        }

        /// The model does not tell apart the replies that change nothing more.
        private static String outcomeOf(String reply) {
            return switch (reply) {
                case "DRAWN_SOON" -> "IN_LOTTERY";
                case "WAITLISTED", "ADMITTED_EARLY", "JOINED_EARLY", "UNWRITTEN" -> "ALREADY";
                default -> reply;
            };
        }

        private void leave(UUID person) {
            var reply = scripts.leave(poolId, person, lotOf(person), null);
            store(reply.text(0).equals("LEFT") ? reply.entries(1) : List.of());
            model.leave(person);
        }

        private void release(Admission it) {
            var end =
                    new UnsyncedEnd(
                            poolId,
                            0,
                            it.ticket(),
                            it.person(),
                            it.quantity(),
                            0,
                            AdmissionState.RELEASED,
                            "",
                            1);
            store(scripts.end(end).entries(1));
            model.release(it.person());
        }

        private void store(List<StreamEntry> entries) {
            scripts.stored(poolId, entries, Set.of());
            for (var entry : entries) {
                if (entry instanceof StreamEntry.OfLot it) {
                    changes.add("LOT " + it.lot().state() + " " + it.lot().person());
                }
                for (var it : entry.changes()) {
                    changes.add(
                            it.change()
                                    + " "
                                    + it.admission().person()
                                    + (it.units() > 0 ? " " + it.units() : ""));
                    admitted.put(it.admission().person(), it.admission());
                }
            }
        }

        private void compare() {
            var item = scripts.read(poolId).item(0);
            assertThat(changes).as(this::story).isEqualTo(model.changes);
            assertThat(List.of(item.free(), item.waiting()))
                    .as(this::story)
                    .isEqualTo(List.of(model.free(), (long) model.waitlist.size()));
        }

        private String lotOf(UUID person) {
            return Lottery.hash(seed + ":" + person);
        }

        private String story() {
            return "seed %d at %s, with %s and %s".formatted(seed, now, window, holdbacks);
        }

        /// Gives each script the game's time, as two last arguments.
        private final class TimedRedis extends FailoverRedisClient {

            private TimedRedis() {
                super(connections);
            }

            @Override
            public List<Object> run(RedisScript<?> script, List<String> keys, String... arguments) {
                var timed =
                        TIMED_SCRIPTS.computeIfAbsent(
                                script,
                                it ->
                                        RedisScript.of(
                                                it.getScriptAsString()
                                                        .replace(
                                                                "redis.call('TIME')",
                                                                "{ table.remove(ARGV), table.remove(ARGV) }"),
                                                List.class));
                var time =
                        Stream.of(now.getNano() / 1000, now.getEpochSecond()).map(String::valueOf);
                return redis.run(
                        timed,
                        keys,
                        Stream.concat(Arrays.stream(arguments), time).toArray(String[]::new));
            }
        }
    }
}
