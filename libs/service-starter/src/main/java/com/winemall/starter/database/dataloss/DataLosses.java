package com.winemall.starter.database.dataloss;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.dataloss.DataLossTables.Written;
import com.winemall.starter.database.dataloss.Heartbeat.Writer;
import com.winemall.starter.secret.Sha256;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Says whether this service's database has lost transactions that it had confirmed.
///
/// The instance commits a [Heartbeat] every second ([DataLossDetector]), and each time requires
/// that its previous heartbeat is still there. If it is not, a [DataLoss] is stored. It stays open,
/// for all instances and across restarts, until an operator resolves it.
public class DataLosses {

    private static final Logger log = LoggerFactory.getLogger(DataLosses.class);

    private final DataLossTables tables;
    private final TransactionOperations transaction;
    private final UUID instance;
    private final AtomicLong numbers = new AtomicLong();
    private volatile @Nullable Heartbeat lastCommitted;
    private volatile @Nullable DataLoss open;
    private volatile @Nullable Instant lastNoticedAt;
    private volatile boolean isStartChecked;

    DataLosses(
            DataLossTables tables,
            TransactionOperations transaction,
            IdGenerator ids,
            MeterRegistry meters) {
        this.tables = tables;
        this.transaction = transaction;
        this.instance = ids.next();
        Gauge.builder("winemall.database.rewound", () -> open == null ? 0 : 1)
                .description(
                        "1 from a loss of committed transactions until an operator resolves it")
                .register(meters);
    }

    /// Returns the data loss that no operator has resolved yet. It makes no query, and its answer
    /// is up to a second old.
    public Optional<DataLoss> open() {
        return Optional.ofNullable(open);
    }

    /// Returns when the last data loss was noticed, even if it is resolved. Each further loss
    /// changes this time. It makes no query, and its answer is up to a second old.
    public Optional<Instant> lastNoticedAt() {
        return Optional.ofNullable(lastNoticedAt);
    }

    /// Reads [#lastNoticedAt] from the database.
    public Optional<Instant> readLastNoticedAt() {
        return tables.lastNoticedAt();
    }

    /// Reads a value that changes with each data loss, and differs between databases. A position in
    /// this database that a client keeps is valid only within its epoch.
    public String readEpoch() {
        var history = tables.identity() + "/" + tables.lastNoticedAt().orElse(Instant.EPOCH);
        return HexFormat.of().formatHex(Sha256.of(history), 0, Long.BYTES);
    }

    /// Reads all data losses from the database, including the resolved ones.
    public List<DataLoss> readNewestFirst() {
        return tables.newestFirst();
    }

    /// Returns whether the database may have lost data without a [DataLoss] being stored yet. It is
    /// exact in the first transaction after a failover, and takes no lock.
    public boolean mayHaveUnnoticedLoss() {
        return !isStartChecked || !tables.has(lastCommitted());
    }

    /// Returns whether a data loss is open, for a consumer that gives out what exists only once.
    /// Call it first in the transaction of the poll; it costs one statement.
    ///
    /// Unlike [#open], it is exact in the first transaction after a failover. It also writes a
    /// heartbeat in this transaction, so that its loss is noticed even if nothing else was lost.
    ///
    /// @throws TransientDataAccessResourceException until the database has been compared with the
    ///   heartbeat in Kafka; the poll is then delivered again
    public boolean checkInTransaction() {
        if (!isStartChecked) {
            throw new TransientDataAccessResourceException(
                    "the database has not been compared with its heartbeat in Kafka yet");
        }
        return beat(Writer.CONSUMER, lastCommitted).hasOpenLoss();
    }

    /// Commits the next heartbeat, and reads the open data loss.
    void check() {
        check(lastCommitted);
    }

    /// Checks that the database has what the instances before this one committed.
    ///
    /// @param published their last heartbeat, or null if none is known
    void checkStart(@Nullable Heartbeat published) {
        check();
        if (published != null) {
            check(published);
        }
        isStartChecked = true;
    }

    /// This method is synchronized, so that an earlier answer never replaces a later one.
    private synchronized void check(@Nullable Heartbeat expected) {
        var found =
                transaction.execute(_ ->
                        beat(Writer.TIMER, expected).hasOpenLoss()
                                ? tables.open()
                                : Optional.<DataLoss>empty());
        if (found.isPresent() && open == null) {
            log.atError()
                    .addKeyValue("dataLossId", found.get().id())
                    .addKeyValue("lostAfter", found.get().lostAfter())
                    .log(
                            "database has lost committed transactions; see \"A database has lost data\" in the runbook");
        }
        open = found.orElse(null);
    }

    private Written beat(Writer writer, @Nullable Heartbeat expected) {
        long number = numbers.incrementAndGet();
        var written =
                tables.beat(instance, writer, number, expected)
                        .orElseGet(() -> {
                            tables.recordLossOf(Objects.requireNonNull(expected));
                            return tables.beat(instance, writer, number, null).orElseThrow();
                        });
        // A commit that was not confirmed may be lost without any fault, even with a synchronous
        // replica.
        TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        lastCommitted = written.heartbeat();
                        lastNoticedAt = written.lastLossAt();
                    }
                });
        return written;
    }

    boolean isStartChecked() {
        return isStartChecked;
    }

    Heartbeat lastCommitted() {
        return Objects.requireNonNull(lastCommitted);
    }

    /// Ends a data loss. Repeating it changes nothing.
    ///
    /// @param actor the operator's name and id
    /// @return whether this database has such a data loss
    public boolean resolve(UUID id, String actor, String reason) {
        if (!tables.resolve(id, actor, reason)) {
            return false;
        }
        log.atInfo().addKeyValue("dataLossId", id).log("data loss resolved by an operator");
        check();
        return true;
    }
}
