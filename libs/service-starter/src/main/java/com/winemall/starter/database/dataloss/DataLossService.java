package com.winemall.starter.database.dataloss;

import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.dataloss.DataLossRepository.Written;
import com.winemall.starter.database.dataloss.Heartbeat.Writer;
import com.winemall.starter.database.lock.QueryLock;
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

/// Detects whether this service's database has lost committed transactions.
///
/// The instance commits a [Heartbeat] every second ([DataLossDetector]), and each time requires
/// that its previous heartbeat is still there. If it is not, a [DataLoss] is stored. It stays open,
/// for all instances and across restarts, until an operator resolves it.
///
/// This class is thread-safe.
public class DataLossService {

    private static final Logger log = LoggerFactory.getLogger(DataLossService.class);

    private final DataLossRepository dataLossRepository;
    private final TransactionOperations transaction;
    private final UUID instance;
    private final AtomicLong numbers = new AtomicLong();
    private final QueryLock lock = new QueryLock();
    private volatile @Nullable Heartbeat lastCommitted;
    private volatile @Nullable DataLoss open;
    private volatile @Nullable Instant lastNoticedAt;
    private volatile boolean isStartChecked;

    DataLossService(
            DataLossRepository dataLossRepository,
            TransactionOperations transaction,
            IdGenerator ids,
            MeterRegistry meters) {
        this.dataLossRepository = dataLossRepository;
        this.transaction = transaction;
        this.instance = ids.next();
        Gauge.builder("winemall.database.data.loss", () -> open == null ? 0 : 1)
                .description(
                        "1 from a loss of committed transactions until an operator resolves it")
                .register(meters);
    }

    /// Returns the data loss that no operator has resolved yet. The value is cached and may be up
    /// to a second stale.
    public Optional<DataLoss> open() {
        return Optional.ofNullable(open);
    }

    /// Returns when the last data loss was noticed, even if it is resolved. Each further loss
    /// changes this time. The value is cached and may be up to a second stale.
    public Optional<Instant> lastNoticedAt() {
        return Optional.ofNullable(lastNoticedAt);
    }

    /// Reads [#lastNoticedAt] from the database.
    public Optional<Instant> readLastNoticedAt() {
        return dataLossRepository.lastNoticedAt();
    }

    /// Reads the database epoch, which changes with each data loss and differs between databases. A
    /// client's cursor is valid only within its epoch.
    public String readEpoch() {
        var history =
                dataLossRepository.identity()
                        + "/"
                        + dataLossRepository.lastNoticedAt().orElse(Instant.EPOCH);
        return HexFormat.of().formatHex(Sha256.of(history), 0, Long.BYTES);
    }

    /// Reads all data losses from the database, including the resolved ones.
    public List<DataLoss> readNewestFirst() {
        return dataLossRepository.newestFirst();
    }

    /// Returns whether the database may have lost data without a [DataLoss] being stored yet. It is
    /// exact in the first transaction after a failover, and takes no lock.
    public boolean mayHaveUnnoticedLoss() {
        return !isStartChecked || !dataLossRepository.has(lastCommitted());
    }

    /// Returns whether a data loss is open, for a consumer that allocates a limited resource. Call
    /// it first in the transaction of the poll; it costs one statement.
    ///
    /// Unlike [#open], it is exact in the first transaction after a failover. It also writes a
    /// heartbeat in this transaction, so that its loss is noticed even if nothing else was lost.
    ///
    /// @throws TransientDataAccessResourceException until the database has been compared with the
    ///   heartbeat in Kafka; the poll is then redelivered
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
    /// @param published the last heartbeat of the earlier instances, or null if none is known
    void checkStart(@Nullable Heartbeat published) {
        check();
        if (published != null) {
            check(published);
        }
        isStartChecked = true;
    }

    /// Takes a lock so that a stale result never overwrites a newer one.
    private void check(@Nullable Heartbeat expected) {
        lock.run(() -> beatAndReadOpenLoss(expected));
    }

    private void beatAndReadOpenLoss(@Nullable Heartbeat expected) {
        var found =
                transaction.execute(_ ->
                        beat(Writer.SCHEDULER, expected).hasOpenLoss()
                                ? dataLossRepository.open()
                                : Optional.<DataLoss>empty());
        if (found.isPresent() && open == null) {
            log.atError()
                    .addKeyValue("dataLossId", found.get().id())
                    .addKeyValue("lostAfter", found.get().lostAfter())
                    .log(
                            "database has lost committed transactions; see \"Database data loss\" in the runbook");
        }
        open = found.orElse(null);
    }

    private Written beat(Writer writer, @Nullable Heartbeat expected) {
        long number = numbers.incrementAndGet();
        var written =
                dataLossRepository
                        .beat(instance, writer, number, expected)
                        .orElseGet(() -> {
                            dataLossRepository.recordLossOf(Objects.requireNonNull(expected));
                            return dataLossRepository
                                    .beat(instance, writer, number, null)
                                    .orElseThrow();
                        });
        // An unacknowledged commit may legitimately be lost, even with a synchronous replica.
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

    /// Resolves a data loss. This method is idempotent.
    ///
    /// @param actor the operator's name and ID
    /// @return whether this database has such a data loss
    public boolean resolve(UUID id, String actor, String reason) {
        if (!dataLossRepository.resolve(id, actor, reason)) {
            return false;
        }
        log.atInfo().addKeyValue("dataLossId", id).log("data loss resolved by an operator");
        check();
        return true;
    }
}
