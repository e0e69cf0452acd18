package com.winemall.firstcome.admission;

import com.winemall.firstcome.pool.Admission;
import com.winemall.firstcome.pool.FirstComeLimits;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.firstcome.pool.PoolOwner;
import com.winemall.firstcome.pool.PoolState;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.StreamEntry;
import com.winemall.firstcome.pool.WaitlistPosition;
import com.winemall.firstcome.postgres.JdbcAdmissionRepository;
import com.winemall.firstcome.postgres.JdbcPoolRepository;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.firstcome.rows.AdmissionRow;
import com.winemall.firstcome.rows.AdmissionState;
import com.winemall.firstcome.rows.PoolRow;
import com.winemall.starter.Outage;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionOperations;

/// Persists the entries of many requests in PostgreSQL with a group commit.
///
/// Writes are idempotent. An entry may arrive twice, from its own instance and from one that
/// claimed it, and one person's entries may arrive out of order. Each entry is therefore compared
/// with the stored rows, and an admission never returns to an earlier state.
public class EntryWriter implements CommitOwner {

    private static final Logger log = LoggerFactory.getLogger(EntryWriter.class);

    /// How long a commit waits for further requests.
    private static final Linger LINGER = Linger.fixed(Duration.ofMillis(1));

    private static final int QUEUED_REQUESTS_MAX = 20_000;

    /// The code of people who left the waitlist because there will be too few units for them.
    private static final String UNSERVED = "unserved";

    private static final String STALE = "STALE";
    private static final String SOLD_OUT = "SOLD_OUT";

    private final LotRepository lots;
    private final JdbcPoolRepository pools;
    private final JdbcAdmissionRepository admissions;
    private final PoolScriptClient scripts;
    private final PoolOwner owner;
    private final Clock clock;
    private final TransactionOperations transaction;
    private final DirtyPoolQueue dirtyPools;
    private final GroupCommit<List<StreamEntry>, Map<String, String>> commits;

    EntryWriter(
            LotRepository lots,
            JdbcPoolRepository pools,
            JdbcAdmissionRepository admissions,
            PoolScriptClient scripts,
            PoolOwner owner,
            Clock clock,
            DirtyPoolQueue dirtyPools,
            TransactionOperations transaction,
            FirstComeLimits limits) {
        this.lots = lots;
        this.pools = pools;
        this.admissions = admissions;
        this.scripts = scripts;
        this.owner = owner;
        this.clock = clock;
        this.transaction = transaction;
        this.dirtyPools = dirtyPools;
        this.commits =
                new GroupCommit<>(
                        "write-entries",
                        transaction,
                        this::writeBatch,
                        limits.batchMax(),
                        LINGER,
                        QUEUED_REQUESTS_MAX);
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }

    /// Stores the entries with one commit. If that fails for a reason other than an outage, each is
    /// retried individually, so that an entry with an error fails only its own person.
    ///
    /// @return the reason for each entry or change that was not stored, by its ID
    public Map<String, String> write(List<StreamEntry> entries) {
        try {
            return entries.isEmpty() ? Map.of() : commits.commit(entries);
        } catch (RuntimeException e) {
            if (entries.size() == 1 || isOutage(e)) {
                throw e;
            }
            Map<String, String> rejections = new HashMap<>();
            entries.forEach(entry -> rejections.putAll(writeIndividually(entry)));
            return rejections;
        }
    }

    /// Stores admissions to a pool that is not open yet, and rolls the transaction back. Neither
    /// Redis nor Kafka learns of them, because both are updated only after a commit.
    void dryRun(PoolTerms terms, List<Admission> samples) {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            pools.insert(terms);
            int epoch = pools.find(terms.poolId()).orElseThrow().epoch();
            writeBatch(
                    List.of(
                            samples.stream()
                                    .<StreamEntry>map(it ->
                                            new StreamEntry.Changed(
                                                    it.poolId(),
                                                    "0-" + it.ticket(),
                                                    epoch,
                                                    StreamEntry.Change.ADMITTED,
                                                    it,
                                                    0,
                                                    false))
                                    .toList()));
        });
    }

    /// An entry that fails stays in the pool's stream, where a `PoolReconciliationJob` finds it.
    private Map<String, String> writeIndividually(StreamEntry entry) {
        try {
            return commits.commit(List.of(entry));
        } catch (RuntimeException e) {
            if (isOutage(e)) {
                throw e;
            }
            log.atError()
                    .addKeyValue("pool", entry.poolId())
                    .addKeyValue("entry", entry.id())
                    .setCause(e)
                    .log("failed to persist pool entry; will retry");
            return Map.of(entry.id(), "FAILED");
        }
    }

    /// Whether every entry would fail in this way at the moment.
    public static boolean isOutage(RuntimeException failure) {
        return failure instanceof GroupCommit.OverloadedException || Outage.isTransient(failure);
    }

    private List<Map<String, String>> writeBatch(List<List<StreamEntry>> requests) {
        List<StreamEntry> entries = requests.stream().flatMap(List::stream).toList();
        var batch = new Batch(entries);
        entries.forEach(batch::decide);
        batch.store();
        AfterCommit.run(() -> acknowledge(entries, batch.rejections));
        return requests.stream().map(batch::rejectionsOf).toList();
    }

    /// Removes the stored entries from their streams in Redis. If this fails, an instance claims
    /// them later and finds that they are already stored.
    ///
    /// Entries of an earlier epoch are omitted. A former primary that still responds would
    /// otherwise treat them as stored, and confirm them to a retried request.
    private void acknowledge(List<StreamEntry> entries, Map<StreamEntry, String> rejections) {
        entries.stream()
                .filter(entry -> !STALE.equals(rejections.get(entry)))
                .collect(Collectors.groupingBy(StreamEntry::poolId))
                .forEach((poolId, ofPool) -> {
                    try {
                        scripts.stored(poolId, ofPool, rejections.keySet());
                    } catch (DataAccessException e) {
                        log.atWarn()
                                .addKeyValue("pool", poolId)
                                .addKeyValue("entries", ofPool.size())
                                .setCause(e)
                                .log("failed to acknowledge Redis stream entries; will retry");
                    }
                });
    }

    /// The rows of one transaction, changed in memory and saved at the end.
    private final class Batch {

        private final Map<UUID, PoolRow> poolRows;
        private final Map<Ticket, AdmissionRow> stored = new HashMap<>();
        private final Map<Ticket, AdmissionRow> changed = new LinkedHashMap<>();

        /// The waiting or admitted ticket of each person for each item.
        private final Map<Person, Ticket> live = new HashMap<>();

        private final Map<ItemKey, Long> takenUnits = new HashMap<>();
        private final Map<Ticket, Long> positions = new HashMap<>();
        private final Map<Ticket, StreamEntry.Changed> admitted = new HashMap<>();
        private final List<StreamEntry.OfLot> changedLots = new ArrayList<>();

        /// The ID would not do as a key, because it is unique only within one pool and epoch.
        private final Map<StreamEntry, String> rejections = new HashMap<>();

        Batch(List<StreamEntry> entries) {
            poolRows = pools.lock(entries.stream().map(StreamEntry::poolId).distinct().toList());
            List<Admission> ofEntries = new ArrayList<>();
            for (var entry : entries) {
                entry.changes().forEach(it -> ofEntries.add(it.admission()));
            }
            for (var row : admissions.related(ofEntries)) {
                stored.put(Ticket.of(row.admission()), row);
                trackIfLive(row);
            }
        }

        Map<String, String> rejectionsOf(List<StreamEntry> entries) {
            Map<String, String> byId = new HashMap<>();
            entries.stream()
                    .flatMap(entry ->
                            Stream.<StreamEntry>concat(Stream.of(entry), entry.changes().stream()))
                    .forEach(it ->
                            Optional.ofNullable(rejections.get(it))
                                    .ifPresent(reason -> byId.put(it.id(), reason)));
            return byId;
        }

        void decide(StreamEntry entry) {
            var pool = poolRows.get(entry.poolId());
            if (pool == null || entry.epoch() != pool.epoch()) {
                // The epoch is a fencing token: the pool was rebuilt in Redis after this entry was
                // decided, and the rebuilt pool does not include it.
                rejections.put(entry, STALE);
                return;
            }
            if (entry instanceof StreamEntry.OfLot lot) {
                changedLots.add(lot);
            }
            // The lines of one admission are rejected together.
            var rejection =
                    entry.changes().stream()
                            .filter(it -> it.change() == StreamEntry.Change.ADMITTED)
                            .flatMap(it -> rejectionReason(it.admission(), pool).stream())
                            .findFirst();
            for (var decision : entry.changes()) {
                switch (decision.change()) {
                    case ADMITTED -> admit(decision, rejection.orElse(null));
                    case JOINED -> join(decision, pool);
                    case LEFT -> markLeft(decision);
                }
            }
        }

        private Optional<String> rejectionReason(Admission admission, PoolRow pool) {
            var other = live.get(Person.of(admission));
            if (other != null && !other.equals(Ticket.of(admission))) {
                return Optional.of("ALREADY_IN");
            }
            long units = takenUnits.getOrDefault(admission.itemKey(), 0L) + admission.quantity();
            return units > pool.free(admission.item()) ? Optional.of(SOLD_OUT) : Optional.empty();
        }

        /// @param rejection the rejection reason, if any; ignored for an admission that is already
        ///   stored
        private void admit(StreamEntry.Changed entry, @Nullable String rejection) {
            var admission = entry.admission();
            var ticket = Ticket.of(admission);
            var row = row(ticket);
            if (row != null && row.state() != AdmissionState.WAITLISTED) {
                if (row.state() == AdmissionState.REJECTED) {
                    rejections.put(entry, String.valueOf(row.code()));
                }
            } else if (rejection != null) {
                reject(entry, rejection);
            } else {
                takenUnits.merge(admission.itemKey(), (long) admission.quantity(), Long::sum);
                admitted.put(ticket, entry);
                change(admission, AdmissionState.ADMITTED, null);
            }
        }

        private void join(StreamEntry.Changed entry, PoolRow pool) {
            var admission = entry.admission();
            var ticket = Ticket.of(admission);
            if (row(ticket) != null) {
                return;
            }
            if (pool.isOver()
                    || pool.item(admission.item())
                            .filter(it -> it.state() == PoolState.SETTLED)
                            .isPresent()) {
                change(admission, AdmissionState.LEFT, UNSERVED);
            } else if (live.containsKey(Person.of(admission))) {
                rejections.put(entry, "ALREADY_IN");
            } else {
                positions.put(ticket, entry.position());
                change(admission, AdmissionState.WAITLISTED, null);
            }
        }

        private void markLeft(StreamEntry.Changed entry) {
            var row = row(Ticket.of(entry.admission()));
            if (row == null || row.state() == AdmissionState.WAITLISTED) {
                change(entry.admission(), AdmissionState.LEFT, entry.unserved() ? UNSERVED : null);
            }
        }

        private void reject(StreamEntry.Changed entry, String reason) {
            rejections.put(entry, reason);
            change(entry.admission(), AdmissionState.REJECTED, reason);
        }

        private void change(Admission admission, AdmissionState state, @Nullable String code) {
            var row = new AdmissionRow(admission, state, code);
            var ticket = Ticket.of(admission);
            changed.put(ticket, row);
            live.remove(Person.of(admission), ticket);
            trackIfLive(row);
        }

        private void trackIfLive(AdmissionRow row) {
            if (row.state() == AdmissionState.WAITLISTED
                    || row.state() == AdmissionState.ADMITTED) {
                live.put(Person.of(row.admission()), Ticket.of(row.admission()));
            }
        }

        private @Nullable AdmissionRow row(Ticket ticket) {
            var row = changed.get(ticket);
            return row == null ? stored.get(ticket) : row;
        }

        void store() {
            if (!admitted.isEmpty()) {
                owner.admitted(inState(AdmissionState.ADMITTED))
                        .forEach((admission, reason) -> {
                            reject(
                                    Objects.requireNonNull(admitted.get(Ticket.of(admission))),
                                    reason);
                            takenUnits.merge(
                                    admission.itemKey(), (long) -admission.quantity(), Long::sum);
                        });
            }
            if (!changed.isEmpty()) {
                admissions.save(changed.values(), clock.instant());
            }
            lots.save(changedLots);
            takenUnits.forEach(pools::take);
            notifyOwner(
                    inState(AdmissionState.WAITLISTED).stream().map(this::position).toList(),
                    owner::joined);
            notifyOwner(
                    inState(AdmissionState.LEFT, row -> row.code() == null), owner::leftWaitlist);
            notifyOwner(
                    inState(AdmissionState.LEFT, row -> UNSERVED.equals(row.code())),
                    owner::unserved);
            // The pool has shrunk while Redis served these people. They have no pending request, so
            // they must be notified.
            notifyOwner(
                    inState(
                            AdmissionState.REJECTED,
                            row -> SOLD_OUT.equals(row.code()) && row.admission().fromWaitlist()),
                    owner::unserved);
            // Redis still counts the units of rejected admissions as held, so their pools are
            // reconciled.
            inState(AdmissionState.REJECTED).stream()
                    .map(Admission::poolId)
                    .distinct()
                    .forEach(poolId -> AfterCommit.run(() -> dirtyPools.add(poolId)));
        }

        private List<Admission> inState(AdmissionState state) {
            return inState(state, _ -> true);
        }

        private List<Admission> inState(AdmissionState state, Predicate<AdmissionRow> filter) {
            return changed.values().stream()
                    .filter(row -> row.state() == state)
                    .filter(filter)
                    .map(AdmissionRow::admission)
                    .toList();
        }

        private WaitlistPosition position(Admission admission) {
            long position = Objects.requireNonNull(positions.get(Ticket.of(admission)));
            return new WaitlistPosition(
                    admission.poolId(),
                    admission.item(),
                    admission.person(),
                    admission.ticket(),
                    position);
        }

        private static <T> void notifyOwner(List<T> people, Consumer<List<T>> method) {
            if (!people.isEmpty()) {
                method.accept(people);
            }
        }
    }

    private record Ticket(UUID poolId, long number) {

        static Ticket of(Admission admission) {
            return new Ticket(admission.poolId(), admission.ticket());
        }
    }

    private record Person(ItemKey item, UUID id) {

        static Person of(Admission admission) {
            return new Person(admission.itemKey(), admission.person());
        }
    }
}
