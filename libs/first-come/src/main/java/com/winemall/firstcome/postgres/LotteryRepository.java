package com.winemall.firstcome.postgres;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.keygen.KeyGenerators;

/// The table `lottery`. Its rows are immutable, so each instance caches them.
public class LotteryRepository {

    private static final int SECRET_BYTES = 32;
    private static final int CACHED_MAX = 10_000;

    private final JdbcClient jdbc;
    private final Cache<UUID, Optional<Lottery>> cache =
            Caffeine.newBuilder().maximumSize(CACHED_MAX).build();

    LotteryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Generates the secret of a pool. Call it in the transaction that gives the pool its ID.
    public Lottery create(UUID poolId) {
        var secret =
                HexFormat.of().formatHex(KeyGenerators.secureRandom(SECRET_BYTES).generateKey());
        jdbc.sql("insert into lottery (pool_id, secret) values (:id, :secret)")
                .param("id", poolId)
                .param("secret", secret)
                .update();
        cache.invalidate(poolId);
        return new Lottery(secret);
    }

    /// Returns empty for a pool that has no lottery.
    public Optional<Lottery> of(UUID poolId) {
        return cache.get(poolId, this::read);
    }

    /// Returns the hash of the pool's secret, which may be published before the pool has closed.
    /// Returns null if the pool has no lottery.
    public @Nullable String hashOf(UUID poolId) {
        return of(poolId).map(Lottery::hash).orElse(null);
    }

    /// In a pool without a lottery, the lot is the pseudonym itself.
    public String lotOf(UUID poolId, UUID person) {
        var pseudonym = Lottery.pseudonym(poolId, person);
        return of(poolId).map(lottery -> lottery.lotOf(pseudonym)).orElse(pseudonym);
    }

    private Optional<Lottery> read(UUID poolId) {
        return jdbc.sql("select secret from lottery where pool_id = :id")
                .param("id", poolId)
                .query(RecordMapper.of(Lottery.class))
                .optional();
    }
}
