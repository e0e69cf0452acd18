package com.winemall.tokens;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.security.Key;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/// Verifies JWT access tokens. Verified tokens are cached, and user-service's public keys (JWKS)
/// stay in use while user-service is down. This class is thread-safe.
public final class TokenDecoder implements JwtDecoder {

    public static final String ISSUER = "winemall";

    /// No token of user-service is this long, and every service accepts this much in a header or in
    /// a message.
    public static final int LENGTH_MAX = 4_096;

    private static final Logger log = LoggerFactory.getLogger(TokenDecoder.class);

    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    private static final Duration KEY_CACHE_TIME = Duration.ofMinutes(15);
    private static final Duration KEY_FETCH_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration KEY_FETCH_INTERVAL_MIN = Duration.ofSeconds(2);
    private static final int KEYS_BYTES_MAX = 64 * 1024;

    /// The last known keys stay in use for this long while user-service is down. That is longer
    /// than any outage, because no token could be verified without keys.
    private static final Duration KEY_OUTAGE_MAX = Duration.ofDays(30);

    /// How long a key from the JWK source is cached.
    private static final Duration RECENT_KEY_TIME = Duration.ofSeconds(10);

    private final Cache<String, List<Key>> recentKeys =
            Caffeine.newBuilder().expireAfterWrite(RECENT_KEY_TIME).executor(Runnable::run).build();
    private final JwtDecoder verifier;
    private final JwtDecoder verifierWithRecentKeys;
    private final TokenCache tokenCache;

    /// Creates a decoder that fetches keys lazily.
    ///
    /// @param keys the JWKS URLs of user-service, in failover order
    public TokenDecoder(List<URI> keys, Clock clock) {
        this(publishedKeys(keys), clock);
    }

    public TokenDecoder(JWKSource<SecurityContext> keys, Clock clock) {
        var selector = new JWSVerificationKeySelector<>(JWSAlgorithm.ES256, keys);
        this.verifier =
                verifier(
                        (header, context) -> {
                            var recent = recentKeysFor(header);
                            return recent.isEmpty()
                                    ? cacheKeys(header, selector.selectJWSKeys(header, context))
                                    : recent;
                        },
                        clock);
        this.verifierWithRecentKeys = verifier((header, _) -> recentKeysFor(header), clock);
        this.tokenCache = new TokenCache(clock);
    }

    @Override
    public Jwt decode(String token) {
        return decodeWith(verifier, token);
    }

    /// Verifies a token without fetching keys, so an event loop may call it.
    ///
    /// @return null if the token is invalid or its key is not cached; [#decode] distinguishes the
    ///   two
    public @Nullable Jwt decodeWithCachedKeys(String token) {
        try {
            return decodeWith(verifierWithRecentKeys, token);
        } catch (JwtException _) {
            return null;
        }
    }

    private Jwt decodeWith(JwtDecoder decoder, String token) {
        var cached = tokenCache.get(token);
        if (cached != null) {
            return cached;
        }
        if (!isWellFormed(token)) {
            throw new BadJwtException("the token is too long, or is not in base64url");
        }
        var jwt = decoder.decode(token);
        tokenCache.put(jwt);
        return jwt;
    }

    private List<Key> cacheKeys(JWSHeader header, List<Key> published) {
        var keys = published.stream().map(Es256::prepared).toList();
        if (!keys.isEmpty()) {
            recentKeys.put(nameOfKey(header), keys);
        }
        return keys;
    }

    private List<Key> recentKeysFor(JWSHeader header) {
        var keys = recentKeys.getIfPresent(nameOfKey(header));
        return keys == null ? List.of() : keys;
    }

    /// The name includes the algorithm, to prevent algorithm confusion.
    private static String nameOfKey(JWSHeader header) {
        return header.getAlgorithm() + " " + header.getKeyID();
    }

    /// A token is accepted only in plain base64url, because it is cached and is passed on in
    /// requests that many customers share. The signature covers the encoding of the parts before
    /// it.
    static boolean isWellFormed(String token) {
        if (token.length() > LENGTH_MAX) {
            return false;
        }
        for (int i = 0; i < token.length(); i++) {
            if (token.charAt(i) <= ' ' || token.charAt(i) > 'z') {
                return false;
            }
        }
        var signature = token.substring(token.lastIndexOf('.') + 1);
        try {
            var bytes = Base64.getUrlDecoder().decode(signature);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes).equals(signature);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static JwtDecoder verifier(JWSKeySelector<SecurityContext> keys, Clock clock) {
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWSKeySelector(keys);
        processor.setJWSVerifierFactory(new Es256.Verifiers());
        // Spring's validators check the claims.
        processor.setJWTClaimsSetVerifier((_, _) -> {});
        var timestamps = new JwtTimestampValidator(CLOCK_SKEW);
        timestamps.setAllowEmptyExpiryClaim(false);
        timestamps.setClock(clock);
        var decoder = new NimbusJwtDecoder(processor);
        // Spring's own converter tries to read the issuer as a URL, and would throw and
        // catch an exception for each token.
        decoder.setClaimSetConverter(TokenDecoder::withInstants);
        decoder.setJwtValidator(
                new DelegatingOAuth2TokenValidator<>(timestamps, new JwtIssuerValidator(ISSUER)));
        return decoder;
    }

    /// Nimbus has checked the types of the registered claims, and has read their times as dates.
    private static Map<String, Object> withInstants(Map<String, Object> claims) {
        var converted = new HashMap<>(claims);
        converted.values().removeIf(Objects::isNull);
        converted.replaceAll((_, value) -> value instanceof Date date ? date.toInstant() : value);
        return converted;
    }

    private static JWKSource<SecurityContext> publishedKeys(List<URI> addresses) {
        try {
            return withoutRateLimitErrors(
                    JWKSourceBuilder.<SecurityContext>create(
                                    addresses.getFirst().toURL(), firstOf(addresses))
                            .cache(KEY_CACHE_TIME.toMillis(), KEY_FETCH_TIMEOUT.toMillis())
                            .rateLimited(KEY_FETCH_INTERVAL_MIN.toMillis())
                            .outageTolerant(KEY_OUTAGE_MAX.toMillis())
                            .retrying(true)
                            .build());
        } catch (MalformedURLException e) {
            throw new IllegalStateException("winemall.tokens.keys is not a URL", e);
        }
    }

    private static ResourceRetriever firstOf(List<URI> addresses) {
        int timeout = (int) KEY_FETCH_TIMEOUT.toMillis();
        var retriever = new DefaultResourceRetriever(timeout, timeout, KEYS_BYTES_MAX);
        return _ -> {
            for (var address : addresses.subList(0, addresses.size() - 1)) {
                try {
                    return retriever.retrieveResource(address.toURL());
                } catch (IOException e) {
                    log.atInfo()
                            .addKeyValue("address", address)
                            .addKeyValue("reason", e.toString())
                            .log("JWKS fetch failed; trying the next address");
                }
            }
            return retriever.retrieveResource(addresses.getLast().toURL());
        };
    }

    /// A token with an unknown key causes the keys to be fetched again, but only at a limited rate.
    /// When that limit is reached, the token counts as invalid instead of causing an error, unless
    /// the keys have never been fetched.
    private static JWKSource<SecurityContext> withoutRateLimitErrors(
            JWKSource<SecurityContext> source) {
        var fetched = new AtomicBoolean();
        return (selector, context) -> {
            try {
                var keys = source.get(selector, context);
                fetched.set(true);
                return keys;
            } catch (RateLimitReachedException e) {
                if (fetched.get()) {
                    return List.of();
                }
                throw e;
            }
        };
    }
}
