package com.winemall.firstcome;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.firstcome.Entry.Changed;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/// Admits people to pools. Redis decides in one round trip, and a refusal needs no database. An
/// admission is returned only after PostgreSQL has stored it.
///
/// Every method throws Spring's `DataAccessException` if Redis does not answer, and
/// [com.winemall.starter.commit.GroupCommit.Overloaded] if too many requests wait for a commit. An
/// admission that was decided before the exception is stored by a [ReconcilerWorker], and a
/// repeated request returns it.
public class AdmissionService {

    /// Codes of the scripts for which the request is repeated here.
    private static final String NOT_READY = "NOT_READY";

    private static final String UNWRITTEN = "UNWRITTEN";
    private static final String SOON = "SOON";

    private static final int POOLS_CACHED_MAX = 1_000;
    private static final int TICKET_BYTES = 16;
    private static final Duration FIRST_DELAY = Duration.ofMillis(5);
    private static final Duration DELAY_MAX = Duration.ofMillis(100);

    private final PoolScripts scripts;
    private final EntryWriter writer;
    private final JdbcPools pools;
    private final JdbcAdmissions admissions;
    private final DirtyPools dirtyPools;
    private final Duration timeout;
    private final SecureRandom random = new SecureRandom();

    /// Answers for pools that Redis does not have and will not get. Cached, because requests of
    /// many people would otherwise take the database connections that a rebuild needs.
    private final Cache<UUID, Optional<AdmissionResult>> absentPools;

    AdmissionService(
            PoolScripts scripts,
            EntryWriter writer,
            JdbcPools pools,
            JdbcAdmissions admissions,
            DirtyPools dirtyPools,
            FirstComeSettings settings) {
        this.scripts = scripts;
        this.writer = writer;
        this.pools = pools;
        this.admissions = admissions;
        this.dirtyPools = dirtyPools;
        this.timeout = settings.timeout();
        this.absentPools =
                Caffeine.newBuilder()
                        .expireAfterWrite(settings.reconcileInterval())
                        .maximumSize(POOLS_CACHED_MAX)
                        .build();
    }

    public AdmissionResult enter(UUID poolId, Arrival arrival) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var delay = FIRST_DELAY;
        var reply = scripts.enter(poolId, arrival, newTicket());
        if (reply.text(0).equals(NOT_READY)) {
            var absent = absentPools.get(poolId, this::unlessExpected);
            if (absent.isPresent()) {
                return absent.get();
            }
            dirtyPools.add(poolId);
        }
        var result = result(poolId, arrival, reply);
        while (result.isEmpty() && System.nanoTime() < deadline) {
            if (reply.text(0).equals(SOON)) {
                LockSupport.parkNanos(Duration.ofMillis(reply.number(1)).toNanos());
            } else {
                delay = waitFor(delay);
            }
            reply = scripts.enter(poolId, arrival, newTicket());
            result = result(poolId, arrival, reply);
        }
        return result.orElseGet(AdmissionResult.NotReady::new);
    }

    /// Empty if the pool will be in Redis soon.
    private Optional<AdmissionResult> unlessExpected(UUID poolId) {
        var pool = pools.find(poolId);
        if (pool.isEmpty()) {
            return Optional.of(new AdmissionResult.NotReady());
        }
        return pool.get().state() == PoolState.SETTLED
                ? Optional.of(new AdmissionResult.Closed())
                : Optional.empty();
    }

    /// The person's current place in the pool.
    public AdmissionStatus status(UUID poolId, UUID person) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var delay = FIRST_DELAY;
        var reply = scripts.status(poolId, person);
        while (reply.text(0).equals(UNWRITTEN) && System.nanoTime() < deadline) {
            delay = waitFor(delay);
            reply = scripts.status(poolId, person);
        }
        return switch (reply.text(0)) {
            case "WAITING" -> new AdmissionResult.Waiting(reply.number(1), true);
            case "QUEUED" -> inWaitingRoom(reply);
            case "SAME" -> new AdmissionResult.Admitted(reply.admission(1, person), true);
            case "NOT_ENTERED" -> new AdmissionStatus.NotEntered();
            case UNWRITTEN -> stored(poolId, person, new AdmissionResult.NotReady());
            // Redis does not know the pool, or only a later ticket of this person.
            default -> stored(poolId, person, new AdmissionStatus.NotEntered());
        };
    }

    /// Takes the person out of the queue or the waiting room. A person who was admitted in the same
    /// moment stays admitted.
    public LeaveResult leave(UUID poolId, UUID person) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var delay = FIRST_DELAY;
        var result = tryToLeave(poolId, person);
        if (result == LeaveResult.NOT_READY) {
            if (absentPools.get(poolId, this::unlessExpected).isPresent()) {
                return LeaveResult.NOT_IN_QUEUE;
            }
            dirtyPools.add(poolId);
        }
        while (result == LeaveResult.NOT_READY && System.nanoTime() < deadline) {
            delay = waitFor(delay);
            result = tryToLeave(poolId, person);
        }
        return result;
    }

    private LeaveResult tryToLeave(UUID poolId, UUID person) {
        var reply = scripts.leave(poolId, person);
        return switch (reply.text(0)) {
            // Refused if the pool was rebuilt meanwhile, with the person still in its queue.
            case "LEFT" ->
                    writer.write(reply.entries(1)).stream().limit(1).allMatch(Optional::isEmpty)
                            ? LeaveResult.LEFT
                            : LeaveResult.NOT_READY;
            case "NOT_ENTERED" -> LeaveResult.NOT_IN_QUEUE;
            case NOT_READY -> LeaveResult.NOT_READY;
            default -> throw new IllegalStateException("unknown reply " + reply.text(0));
        };
    }

    /// Counts a request that was refused before it came here.
    public void count(UUID poolId, String code) {
        scripts.count(poolId, code);
    }

    /// Empty if the request has to be repeated.
    private Optional<AdmissionResult> result(UUID poolId, Arrival arrival, ScriptReply reply) {
        var person = arrival.person();
        return switch (reply.text(0)) {
            case "ADMITTED" -> {
                var entry = (Changed) reply.entry(1);
                yield Optional.of(
                        write(entry)
                                .orElseGet(() ->
                                        new AdmissionResult.Admitted(entry.admission(), false)));
            }
            case "JOINED" -> {
                var refusal = write((Changed) reply.entry(1));
                if (refusal.isPresent()) {
                    leave(poolId, person);
                }
                yield Optional.of(
                        refusal.orElseGet(
                                () -> new AdmissionResult.Waiting(reply.number(2), false)));
            }
            case "WAITING" -> Optional.of(new AdmissionResult.Waiting(reply.number(1), true));
            case "QUEUED" -> Optional.of(inWaitingRoom(reply));
            case "SAME" ->
                    Optional.of(new AdmissionResult.Admitted(reply.admission(1, person), true));
            case "ALREADY" ->
                    Optional.of(new AdmissionResult.AlreadyIn(reply.admission(1, person)));
            case "SOLD_OUT" -> Optional.of(new AdmissionResult.SoldOut());
            case "NOT_OPEN" -> Optional.of(new AdmissionResult.NotOpen());
            case "PAUSED" -> Optional.of(new AdmissionResult.Paused());
            case "CLOSED" -> Optional.of(new AdmissionResult.Closed());
            case "TOO_MANY" -> Optional.of(new AdmissionResult.TooMany((int) reply.number(1)));
            case "KEY_REUSED" -> Optional.of(new AdmissionResult.KeyReused());
            case "UNKNOWN_TICKET" -> Optional.of(new AdmissionResult.UnknownTicket());
            case UNWRITTEN, SOON, NOT_READY -> Optional.empty();
            default -> throw new IllegalStateException("unknown reply " + reply.text(0));
        };
    }

    /// @return the refusal, if PostgreSQL refused the entry
    private Optional<AdmissionResult> write(Changed entry) {
        return writer.write(List.of(entry)).getFirst().map(AdmissionResult.Refused::new);
    }

    private AdmissionStatus stored(UUID poolId, UUID person, AdmissionStatus otherwise) {
        return admissions
                .ofPerson(poolId, person)
                .<AdmissionStatus>map(row ->
                        row.state() == AdmissionState.WAITING
                                ? new AdmissionResult.NotReady()
                                : new AdmissionResult.Admitted(row.admission(), true))
                .orElse(otherwise);
    }

    private static AdmissionResult.InWaitingRoom inWaitingRoom(ScriptReply reply) {
        return new AdmissionResult.InWaitingRoom(
                reply.number(1), reply.text(2), Duration.ofSeconds(reply.number(3)));
    }

    /// @return the next delay
    private static Duration waitFor(Duration delay) {
        LockSupport.parkNanos(delay.toNanos());
        var longer = delay.multipliedBy(2);
        return longer.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : longer;
    }

    private String newTicket() {
        var bytes = new byte[TICKET_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
