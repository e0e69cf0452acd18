package com.winemall.tokens;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Interner;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

/// Caches each verified JWT until it expires. To save memory, an entry has only the token's SHA-256
/// and the values of its claims.
final class TokenCache {

    private static final long CAPACITY_MIN = 50_000;
    private static final long HEAP_BYTES_PER_TOKEN = 8 * 1024;

    /// A full cache evicts one in this many tokens.
    private static final int EVICTED_ONE_IN = 100;

    private final Interner<Shared> shared = Interner.newWeakInterner();
    private final Cache<Digest, Verified> tokens;
    private final long capacity;
    private final Clock clock;

    /// The capacity grows with the heap, so an instance that is sized for more users caches more
    /// tokens.
    TokenCache(Clock clock) {
        this(
                Math.max(CAPACITY_MIN, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TOKEN),
                clock);
    }

    TokenCache(long capacity, Clock clock) {
        this.capacity = capacity;
        this.clock = clock;
        Expiry<Digest, Verified> withToken =
                Expiry.creating((_, token) -> Duration.between(clock.instant(), token.expiresAt()));
        this.tokens =
                Caffeine.newBuilder()
                        .expireAfter(withToken)
                        // Without a scheduler, expired entries would stay until the next request.
                        .scheduler(Scheduler.systemScheduler())
                        .executor(Runnable::run)
                        .build();
    }

    /// Returns null if the token is unknown or has expired.
    @Nullable Jwt get(String token) {
        var cached = tokens.getIfPresent(Digest.of(token));
        return cached != null && clock.instant().isBefore(cached.expiresAt())
                ? cached.toJwt(token)
                : null;
    }

    /// @param token a verified JWT with an expiry
    void put(Jwt token) {
        if (size() >= capacity) {
            evictOldest();
        }
        var claims = token.getClaims();
        tokens.put(
                Digest.of(token.getTokenValue()),
                new Verified(
                        shared.intern(new Shared(token.getHeaders(), List.copyOf(claims.keySet()))),
                        new ArrayList<>(claims.values()),
                        token.getIssuedAt(),
                        Objects.requireNonNull(token.getExpiresAt())));
    }

    long size() {
        return tokens.estimatedSize();
    }

    /// Caffeine's `maximumSize` prefers the entries that were used more often. It would keep the
    /// tokens of visitors who have left, and evict those of the visitors who are waiting.
    private void evictOldest() {
        int count = Math.toIntExact(Math.ceilDiv(capacity, EVICTED_ONE_IN));
        tokens.invalidateAll(tokens.policy().expireVariably().orElseThrow().oldest(count).keySet());
    }

    /// The parts that most tokens have in common.
    private record Shared(Map<String, Object> headers, List<String> claimNames) {}

    private record Verified(
            Shared shared, List<Object> values, @Nullable Instant issuedAt, Instant expiresAt) {

        Jwt toJwt(String token) {
            Map<String, Object> claims = HashMap.newHashMap(values.size());
            for (int i = 0; i < values.size(); i++) {
                claims.put(shared.claimNames().get(i), values.get(i));
            }
            return new Jwt(token, issuedAt, expiresAt, shared.headers(), claims);
        }
    }

    private record Digest(long first, long second, long third, long fourth) {

        static Digest of(String token) {
            try {
                var sha256 = MessageDigest.getInstance("SHA-256");
                var hash = ByteBuffer.wrap(sha256.digest(token.getBytes(UTF_8)));
                return new Digest(hash.getLong(), hash.getLong(), hash.getLong(), hash.getLong());
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JVM has SHA-256", e);
            }
        }
    }
}
