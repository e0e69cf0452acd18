package com.winemall.firstcome.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionAttempt.Wait;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.AdmissionStatus;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.firstcome.pool.Lot;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.postgres.LotteryRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.redis.ScriptReply;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.starter.IdGenerator;
import io.opentelemetry.context.Context;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Admits people to pools in first-come, first-served order. Redis decides in one round trip, and a
/// rejection needs no database, unless it is for an unpaid admission. An admission or a lot is
/// returned only after PostgreSQL has stored it.
///
/// Every method throws, or fails its futures with, Spring's `DataAccessException` if Redis does not
/// respond, and [com.winemall.starter.database.commit.GroupCommit.OverloadedException] if too many
/// requests wait for a commit. An admission that was decided before the exception is stored by a
/// `PoolReconciliationJob`, and a retried request returns it.
///
/// This class is thread-safe.
public class AdmissionService {

    private static final String IN_LOTTERY = "IN_LOTTERY";

    /// Script replies that mean the request is undecided and must be retried.
    private static final String NOT_READY = "NOT_READY";

    private static final String UNWRITTEN = "UNWRITTEN";
    private static final String SOON = "SOON";
    private static final String DRAWN_SOON = "DRAWN_SOON";
    private static final String BEHIND = "BEHIND";

    private static final int POOLS_CACHED_MAX = 1_000;
    private static final int TICKET_BYTES = 16;
    private static final Duration FIRST_DELAY = Duration.ofMillis(5);
    private static final Duration ATTEMPT_DELAY = Duration.ofMillis(20);
    private static final Duration DRAW_DELAY = Duration.ofMillis(50);
    private static final Duration DELAY_MAX = Duration.ofMillis(100);
    private static final Executor VIRTUAL_THREADS = Thread::startVirtualThread;

    private final LotRepository lots;
    private final WatermarkTracker watermarks;
    private final PoolScriptClient scripts;
    private final EntryWriter writer;
    private final LotteryRepository lotteries;
    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final DirtyPoolQueue dirtyPools;
    private final IdGenerator ids;
    private final Duration timeout;
    private final SecureRandom random = new SecureRandom();

    /// A negative cache for unknown or settled pools, which will not be rebuilt in Redis. Without
    /// it, a traffic spike would exhaust the database connections that a rebuild needs.
    private final Cache<UUID, Optional<AdmissionResult>> absentPools;

    AdmissionService(
            LotRepository lots,
            WatermarkTracker watermarks,
            PoolScriptClient scripts,
            EntryWriter writer,
            LotteryRepository lotteries,
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            DirtyPoolQueue dirtyPools,
            IdGenerator ids,
            FirstComeLimits limits) {
        this.lots = lots;
        this.watermarks = watermarks;
        this.scripts = scripts;
        this.writer = writer;
        this.lotteries = lotteries;
        this.pools = pools;
        this.admissions = admissions;
        this.dirtyPools = dirtyPools;
        this.ids = ids;
        this.timeout = limits.timeout();
        this.absentPools =
                Caffeine.newBuilder()
                        .expireAfterWrite(limits.reconcileInterval())
                        .maximumSize(POOLS_CACHED_MAX)
                        .build();
    }

    /// Decides arrivals in order, with one commit.
    ///
    /// @return one attempt per arrival
    public List<AdmissionAttempt> attempt(UUID poolId, List<Arrival> arrivals) {
        return arrivals.isEmpty() ? List.of() : store(poolId, arrivals, enter(poolId, arrivals));
    }

    /// Like [#attempt], but returns as soon as Redis has decided. The attempts that depend on no
    /// commit, such as rejections, are complete by then. The others complete after their commit, or
    /// with its exception.
    public List<CompletableFuture<AdmissionAttempt>> attemptAsync(
            UUID poolId, List<Arrival> arrivals) {
        if (arrivals.isEmpty()) {
            return List.of();
        }
        var entered = enter(poolId, arrivals);
        // Redis decides no arrival until a draw is stored, so all of them wait for its commit.
        if (entered.hasDrawn() || !needsDatabase(entered)) {
            return store(poolId, arrivals, entered).stream()
                    .map(CompletableFuture::completedFuture)
                    .toList();
        }
        var stored =
                CompletableFuture.supplyAsync(
                        () -> store(poolId, arrivals, entered),
                        Context.current().wrap(VIRTUAL_THREADS));
        return IntStream.range(0, arrivals.size())
                .mapToObj(i -> {
                    var reply = entered.replies().get(i);
                    return reply.hasEntry(1)
                                    || reply.text(0).equals(UNWRITTEN)
                                    || reply.isAlreadyUnpaid()
                            ? stored.thenApply(attempts -> attempts.get(i))
                            : CompletableFuture.completedFuture(
                                    attempt(reply, arrivals.get(i).person(), Map.of()));
                })
                .toList();
    }

    private static boolean needsDatabase(PoolScriptClient.Entered entered) {
        return !entered.entries().isEmpty()
                || entered.replies().stream().anyMatch(ScriptReply::isAlreadyUnpaid);
    }

    /// Rejects entries in bulk, with one Redis round trip, if the pool has nothing left, no
    /// waitlist and no lots. It never rejects a person who has an admission or retries an admitted
    /// request.
    ///
    /// @param backlog the entries for which every wave of the pool has opened
    /// @return the indexes of the rejected entries
    public BitSet rejectIfSoldOut(UUID poolId, List<BacklogEntry> backlog) {
        return scripts.reject(poolId, backlog);
    }

    private PoolScriptClient.Entered enter(UUID poolId, List<Arrival> arrivals) {
        return scripts.enter(
                poolId,
                arrivals,
                watermarks.earliest(),
                person -> lotteries.lotOf(poolId, person),
                this::newTicketSeed);
    }

    /// Commits what Redis has decided about these arrivals.
    private List<AdmissionAttempt> store(
            UUID poolId, List<Arrival> arrivals, PoolScriptClient.Entered entered) {
        var entries = entered.entries();
        var rejections = writer.write(entries);
        var settled = settledMeanwhile(poolId, arrivals, entered.replies());

        List<AdmissionAttempt> attempts = new ArrayList<>();
        List<Integer> toRetry = new ArrayList<>();
        for (int i = 0; i < arrivals.size(); i++) {
            var reply = entered.replies().get(i);
            var person = arrivals.get(i).person();
            attempts.add(
                    reply.isAlreadyUnpaid() && settled.contains(reply.admission(1, person).ticket())
                            ? new AdmissionAttempt.Retry(ATTEMPT_DELAY, Wait.QUEUE)
                            : attempt(reply, person, rejections));
            // These arrivals can be retried at once. They had to wait for the lottery's draw or for
            // their own entry to be stored, and the write above has advanced both.
            if (reply.text(0).equals(BEHIND)
                    ? entered.hasDrawn()
                    : reply.text(0).equals(UNWRITTEN) && !entries.isEmpty()) {
                toRetry.add(i);
            }
        }
        if (!toRetry.isEmpty()) {
            var retried = retry(poolId, toRetry.stream().map(arrivals::get).toList()).iterator();
            toRetry.forEach(i -> attempts.set(i, retried.next()));
        }
        return attempts;
    }

    /// Redis learns of a payment only at the next reconciliation, so it may reject a person for an
    /// admission that is no longer unpaid. This starts that reconciliation.
    ///
    /// @return the tickets of such admissions
    private Set<Long> settledMeanwhile(
            UUID poolId, List<Arrival> arrivals, List<ScriptReply> replies) {
        var unpaid =
                IntStream.range(0, arrivals.size())
                        .filter(i -> replies.get(i).isAlreadyUnpaid())
                        .mapToObj(i -> replies.get(i).admission(1, arrivals.get(i).person()))
                        .toList();
        var settled = unpaid.isEmpty() ? Set.<Long>of() : admissions.settledAmong(poolId, unpaid);
        if (!settled.isEmpty()) {
            dirtyPools.add(poolId);
        }
        return settled;
    }

    /// Retries the arrivals with new references. An earlier attempt may have become an admission
    /// that PostgreSQL rejected. Its row keeps the reference, so a second row with the same
    /// reference could never be stored.
    private List<AdmissionAttempt> retry(UUID poolId, List<Arrival> arrivals) {
        return attempt(poolId, arrivals.stream().map(it -> it.withReference(ids.next())).toList());
    }

    private AdmissionAttempt attempt(
            ScriptReply reply, UUID person, Map<String, String> rejections) {
        return switch (reply.text(0)) {
            case SOON -> new AdmissionAttempt.Retry(Duration.ofMillis(reply.number(1)), Wait.QUEUE);
            case IN_LOTTERY, DRAWN_SOON -> attemptWithLot(reply, rejections);
            case UNWRITTEN -> new AdmissionAttempt.Retry(ATTEMPT_DELAY, Wait.QUEUE);
            case BEHIND -> new AdmissionAttempt.Retry(DRAW_DELAY, Wait.DRAW);
            case NOT_READY -> {
                var absent = absentPools.get(reply.poolId(), this::resultForAbsentPool);
                if (absent.isPresent()) {
                    yield new AdmissionAttempt.Decided(absent.get());
                }
                dirtyPools.add(reply.poolId());
                yield new AdmissionAttempt.Retry(DELAY_MAX, Wait.QUEUE);
            }
            default -> new AdmissionAttempt.Decided(result(reply, person, rejections));
        };
    }

    /// A lot is not stored if its pool was rebuilt meanwhile. It is then taken again, with the same
    /// time of arrival.
    private static AdmissionAttempt attemptWithLot(
            ScriptReply reply, Map<String, String> rejections) {
        var entry = (StreamEntry.OfLot) reply.entry(1);
        if (rejections.containsKey(entry.id())) {
            return new AdmissionAttempt.Retry(DELAY_MAX, Wait.QUEUE);
        }
        return reply.text(0).equals(IN_LOTTERY)
                ? new AdmissionAttempt.Decided(new AdmissionResult.InLottery(entry.lot()))
                : new AdmissionAttempt.Retry(Duration.ofMillis(reply.number(2)), Wait.OPENING);
    }

    /// Returns the result for a pool that Redis does not have. Returns empty if the pool exists and
    /// is not settled, because it will then be in Redis soon.
    private Optional<AdmissionResult> resultForAbsentPool(UUID poolId) {
        var pool = pools.find(poolId);
        if (pool.isEmpty()) {
            return Optional.of(new AdmissionResult.NotReady());
        }
        return pool.get().state() == PoolState.SETTLED
                ? Optional.of(new AdmissionResult.Closed())
                : Optional.empty();
    }

    /// Runs the code that stores admissions, including the owner's, and rolls it back.
    ///
    /// @param terms the terms of a pool that is not open yet
    public void dryRun(PoolTerms terms, List<Admission> samples) {
        writer.dryRun(terms, samples);
    }

    /// Decides about an arrival as [#attempt] would, and changes nothing. Each line is first
    /// lowered to what the person may still buy.
    ///
    /// @param arrival an arrival whose idempotency key was never used
    /// @return empty if the person would get units, a lot, or a place on a waitlist or in the entry
    ///   queue
    public Optional<AdmissionResult> check(UUID poolId, Arrival arrival) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var lot = lotteries.lotOf(poolId, arrival.person());
        for (var delay = FIRST_DELAY; System.nanoTime() < deadline; delay = waitFor(delay)) {
            var reply = scripts.enterWithoutWriting(poolId, arrival, lot);
            if (reply.text(0).equals("POSSIBLE")) {
                return Optional.empty();
            }
            if (settledMeanwhile(poolId, List.of(arrival), List.of(reply)).isEmpty()
                    && attempt(reply, arrival.person(), Map.of())
                            instanceof AdmissionAttempt.Decided(var result)) {
                return Optional.of(result);
            }
        }
        return Optional.of(new AdmissionResult.NotReady());
    }

    /// The person's current status in the pool.
    public AdmissionStatus status(UUID poolId, UUID person) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var delay = FIRST_DELAY;
        var lot = lotteries.lotOf(poolId, person);
        var reply = scripts.status(poolId, person, lot);
        while (reply.text(0).equals(UNWRITTEN) && System.nanoTime() < deadline) {
            delay = waitFor(delay);
            reply = scripts.status(poolId, person, lot);
        }
        return switch (reply.text(0)) {
            case "WAITLISTED" -> new AdmissionResult.Waitlisted(reply.positions(1), true);
            case "QUEUED" -> queued(reply);
            case "SAME" -> admitted(reply, person, true);
            case "PART" -> allLinesOf(reply.admission(2, person), reply.positions(1));
            case IN_LOTTERY -> storedLot(poolId, person).orElseGet(AdmissionResult.NotReady::new);
            case "NOT_ENTERED" -> new AdmissionStatus.NotEntered();
            case UNWRITTEN -> stored(poolId, person, new AdmissionResult.NotReady());
            // Redis does not have the pool, or the person's last ticket has ended and only
            // PostgreSQL knows the earlier ones.
            default ->
                    storedLot(poolId, person)
                            .orElseGet(
                                    () -> stored(poolId, person, new AdmissionStatus.NotEntered()));
        };
    }

    /// Removes the person from the waitlists, the entry queue and the lottery. A person who was
    /// admitted in the same moment stays admitted.
    public LeaveResult leave(UUID poolId, UUID person) {
        return leave(poolId, person, null);
    }

    /// @param item the only item whose waitlist the person leaves; null to leave everything
    public LeaveResult leave(UUID poolId, UUID person, @Nullable Integer item) {
        long deadline = System.nanoTime() + timeout.toNanos();
        var delay = FIRST_DELAY;
        var result = tryToLeave(poolId, person, item);
        if (result == LeaveResult.NOT_READY) {
            if (absentPools.get(poolId, this::resultForAbsentPool).isPresent()) {
                return LeaveResult.NOT_WAITING;
            }
            dirtyPools.add(poolId);
        }
        while (result == LeaveResult.NOT_READY && System.nanoTime() < deadline) {
            delay = waitFor(delay);
            result = tryToLeave(poolId, person, item);
        }
        return result;
    }

    private LeaveResult tryToLeave(UUID poolId, UUID person, @Nullable Integer item) {
        var reply = scripts.leave(poolId, person, lotteries.lotOf(poolId, person), item);
        return switch (reply.text(0)) {
            // The write is rejected if the pool was rebuilt meanwhile. The person is then still on
            // the waitlist, and has to leave again.
            case "LEFT" ->
                    isFirstStored(reply.entries(1)) ? LeaveResult.LEFT : LeaveResult.NOT_READY;
            case "NOT_ENTERED" -> LeaveResult.NOT_WAITING;
            case NOT_READY -> LeaveResult.NOT_READY;
            default -> throw new IllegalStateException("unknown reply " + reply.text(0));
        };
    }

    private boolean isFirstStored(List<StreamEntry> entries) {
        return entries.isEmpty() || !writer.write(entries).containsKey(entries.getFirst().id());
    }

    /// Counts a request in the statistics that the pool's owner rejected before it reached the
    /// pool.
    public void count(UUID poolId, String code) {
        scripts.count(poolId, code);
    }

    private AdmissionResult result(ScriptReply reply, UUID person, Map<String, String> rejections) {
        return switch (reply.text(0)) {
            case "ADMITTED", "JOINED" -> placed(reply, person, rejections);
            case "ADMITTED_EARLY" -> admitted(reply, person, false);
            case "JOINED_EARLY" -> new AdmissionResult.Waitlisted(reply.positions(1), false);
            case "WAITLISTED" -> new AdmissionResult.Waitlisted(reply.positions(1), true);
            case "QUEUED" -> queued(reply);
            case "SAME" -> admitted(reply, person, true);
            case "ALREADY" -> new AdmissionResult.AlreadyIn(reply.admission(1, person));

            case "SOLD_OUT" -> new AdmissionResult.SoldOut();
            case "NOT_OPEN" -> new AdmissionResult.NotOpen();
            case "PAUSED" -> new AdmissionResult.Paused();
            case "CLOSED" -> new AdmissionResult.Closed();
            case "TOO_MANY" -> new AdmissionResult.TooMany((int) reply.number(1));
            case "BELOW_MINIMUM" -> new AdmissionResult.BelowMinimum((int) reply.number(1));
            case "KEY_REUSED" -> new AdmissionResult.KeyReused();
            case "UNKNOWN_TICKET" -> new AdmissionResult.UnknownTicket();
            default -> throw new IllegalStateException("unknown reply " + reply.text(0));
        };
    }

    /// Returns the result of an arrival to which Redis has just given units or positions on
    /// waitlists.
    private AdmissionResult placed(ScriptReply reply, UUID person, Map<String, String> rejections) {
        var entry = reply.entry(1);
        List<Admission> lines = new ArrayList<>();
        Map<Integer, Long> positions = new HashMap<>(reply.positions(2));
        for (var change : entry.changes()) {
            int item = change.admission().item();
            if (change.change() == StreamEntry.Change.ADMITTED) {
                lines.add(change.admission());
            } else if (rejections.containsKey(entry.id()) || rejections.containsKey(change.id())) {
                leave(reply.poolId(), person, item);
            } else {
                positions.put(item, change.position());
            }
        }
        // The admitted lines come first, and are rejected together.
        var rejection =
                rejections.get(
                        rejections.containsKey(entry.id())
                                ? entry.id()
                                : entry.changes().getFirst().id());
        if (rejection != null) {
            return new AdmissionResult.Rejected(rejection);
        }
        return lines.isEmpty()
                ? new AdmissionResult.Waitlisted(positions, false)
                : new AdmissionResult.Admitted(lines, positions, false);
    }

    private static AdmissionResult.Admitted admitted(
            ScriptReply reply, UUID person, boolean replayed) {
        return new AdmissionResult.Admitted(
                reply.admissions(2, person), reply.positions(1), replayed);
    }

    /// Reads all lines that were admitted with this one. A restored database may lack them.
    private AdmissionStatus allLinesOf(Admission line, Map<Integer, Long> positions) {
        var lines = admissions.ofReference(line.reference());
        return lines.isEmpty() || lines.getFirst().number() == null
                ? new AdmissionResult.NotReady()
                : new AdmissionResult.Admitted(lines, positions, true);
    }

    private AdmissionStatus stored(UUID poolId, UUID person, AdmissionStatus fallback) {
        return admissions
                .ofPerson(poolId, person, null)
                .<AdmissionStatus>map(row ->
                        row.state() == AdmissionState.WAITLISTED
                                ? new AdmissionResult.NotReady()
                                : allLinesOf(row.admission(), Map.of()))
                .orElse(fallback);
    }

    private Optional<AdmissionStatus> storedLot(UUID poolId, UUID person) {
        return lots.lastOf(poolId, person)
                .filter(lot ->
                        lot.state() == Lot.State.UNDRAWN
                                && !pools.find(poolId).orElseThrow().isOver())
                .map(AdmissionResult.InLottery::new);
    }

    private static AdmissionResult.Queued queued(ScriptReply reply) {
        return new AdmissionResult.Queued(
                reply.number(1), reply.text(2), Duration.ofSeconds(reply.number(3)));
    }

    /// @return the next delay
    private static Duration waitFor(Duration delay) {
        LockSupport.parkNanos(delay.toNanos());
        var longer = delay.multipliedBy(2);
        return longer.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : longer;
    }

    private String newTicketSeed() {
        var bytes = new byte[TICKET_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
