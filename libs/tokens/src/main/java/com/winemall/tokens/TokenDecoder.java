package com.winemall.tokens;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.ResourceRetriever;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.text.ParseException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;

/// Verifies access tokens. Verified tokens are cached, and user-service's public keys stay in use
/// while user-service is down.
public final class TokenDecoder implements JwtDecoder {

    public static final String ISSUER = "winemall";

    /// No token of user-service is this long, and every service accepts this much in a header or in
    /// a message.
    public static final int LENGTH_MAX = 4_096;

    private static final Logger log = LoggerFactory.getLogger(TokenDecoder.class);

    private static final int CACHED_TOKENS_MAX = 20_000;

    /// A verified token is cached for as long as an access token is valid. An entry from a page
    /// that has waited for a release then needs no signature check.
    private static final Duration TOKEN_CACHE_TIME = Duration.ofMinutes(15);

    private static final List<String> TIME_CLAIMS = List.of("iat", "nbf", "exp");
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    private static final Duration KEY_CACHE_TIME = Duration.ofMinutes(15);
    private static final Duration KEY_FETCH_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration KEY_FETCH_INTERVAL_MIN = Duration.ofSeconds(2);
    private static final int KEYS_BYTES_MAX = 64 * 1024;

    /// The last known keys stay in use for this long while user-service is down. That is longer
    /// than any outage, because no token could be verified without keys.
    private static final Duration KEY_OUTAGE_MAX = Duration.ofDays(30);

    /// [#decodeAtOnce] uses a key for this long after the source of the keys has returned it.
    private static final Duration RECENT_KEY_TIME = Duration.ofSeconds(10);

    private static final int VERIFIERS_MAX = 100;

    /// The headers of correctly signed tokens, by their text. All tokens of a key have the same
    /// one.
    private final Cache<String, RecentHeader> recentHeaders =
            Caffeine.newBuilder().expireAfterWrite(RECENT_KEY_TIME).executor(Runnable::run).build();

    private final Cache<ECKey, Es256.Verifier> verifiers =
            Caffeine.newBuilder().maximumSize(VERIFIERS_MAX).executor(Runnable::run).build();
    private final JwtTimestampValidator timestamps = new JwtTimestampValidator(CLOCK_SKEW);
    private final JWKSource<SecurityContext> keys;
    private final Clock clock;
    private final Cache<String, Jwt> verified =
            Caffeine.newBuilder()
                    .maximumSize(CACHED_TOKENS_MAX)
                    .expireAfterWrite(TOKEN_CACHE_TIME)
                    .executor(Runnable::run)
                    .build();

    /// Fetches the keys when it needs them.
    ///
    /// @param keys addresses of user-service's public keys; the first that responds is used
    public TokenDecoder(List<URI> keys, Clock clock) {
        this(publishedKeys(keys), clock);
    }

    public TokenDecoder(JWKSource<SecurityContext> keys, Clock clock) {
        this.keys = keys;
        this.clock = clock;
        timestamps.setAllowEmptyExpiryClaim(false);
        timestamps.setClock(clock);
    }

    @Override
    public Jwt decode(String token) {
        var cached = cached(token);
        if (cached != null) {
            return cached;
        }
        var parts = Parts.of(token);
        var recent = recentHeaders.getIfPresent(parts.header());
        var header = recent == null ? Header.parse(parts.header()) : recent.header();
        for (var key : keysFor(header)) {
            var verifier = verifiers.get(key.toECKey(), Es256.Verifier::new);
            if (parts.isSignedFor(verifier)) {
                recentHeaders.put(parts.header(), new RecentHeader(header, verifier));
                return accept(token, header, parts.payload());
            }
        }
        throw new BadJwtException("the token is not signed with a published key");
    }

    /// Verifies a token without fetching keys, so an event loop may call it.
    ///
    /// @return null if the token is invalid or its key is not at hand; [#decode] then tells which
    public @Nullable Jwt decodeAtOnce(String token) {
        var cached = cached(token);
        if (cached != null) {
            return cached;
        }
        try {
            var parts = Parts.of(token);
            var recent = recentHeaders.getIfPresent(parts.header());
            return recent != null && parts.isSignedFor(recent.verifier())
                    ? accept(token, recent.header(), parts.payload())
                    : null;
        } catch (BadJwtException _) {
            return null;
        }
    }

    private List<JWK> keysFor(Header header) {
        try {
            return keys.get(header.selector(), null);
        } catch (KeySourceException e) {
            throw new JwtException("the public keys are not available", e);
        }
    }

    /// Checks the claims of a token whose signature is valid, and caches it.
    private Jwt accept(String token, Header header, String payload) {
        Jwt jwt;
        try {
            var claims = JSONObjectUtils.parse(text(payload));
            for (var name : TIME_CLAIMS) {
                if (claims.containsKey(name)) {
                    claims.put(name, Instant.ofEpochSecond(JSONObjectUtils.getLong(claims, name)));
                }
            }
            jwt =
                    new Jwt(
                            token,
                            (Instant) claims.get("iat"),
                            (Instant) claims.get("exp"),
                            header.fields(),
                            claims);
        } catch (ParseException | IllegalArgumentException | DateTimeException e) {
            throw new BadJwtException("the token's claims are malformed", e);
        }
        if (!ISSUER.equals(jwt.getClaims().get("iss"))) {
            throw new BadJwtException("the token is of another issuer");
        }
        if (timestamps.validate(jwt).hasErrors()) {
            throw new BadJwtException("the token is not valid at this time");
        }
        verified.put(token, jwt);
        return jwt;
    }

    private static String text(String base64) {
        return new String(Base64.getUrlDecoder().decode(base64), UTF_8);
    }

    private @Nullable Jwt cached(String token) {
        var jwt = verified.getIfPresent(token);
        return jwt != null
                        && jwt.getExpiresAt() != null
                        && clock.instant().isBefore(jwt.getExpiresAt())
                ? jwt
                : null;
    }

    /// A token is accepted only in the spelling in which it was issued, because it is cached and is
    /// passed on in calls that many customers share. The signature covers the spelling of the parts
    /// before it.
    static boolean isWellFormed(String token) {
        if (token.length() > LENGTH_MAX) {
            return false;
        }
        for (int i = 0; i < token.length(); i++) {
            char c = token.charAt(i);
            if (c <= ' ' || c > 'z') {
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
                            .log("public keys not fetched; trying the next address");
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

    private record Parts(String header, String payload, String signature) {

        static Parts of(String token) {
            if (!isWellFormed(token)) {
                throw new BadJwtException("the token is too long, or is not in base64url");
            }
            var parts = token.split("\\.", -1);
            if (parts.length != 3) {
                throw new BadJwtException("the token does not have three parts");
            }
            return new Parts(parts[0], parts[1], parts[2]);
        }

        boolean isSignedFor(Es256.Verifier verifier) {
            return verifier.accepts(
                    header + "." + payload, Base64.getUrlDecoder().decode(signature));
        }
    }

    /// @param selector finds the keys that may have signed a token with this header
    private record Header(Map<String, Object> fields, JWKSelector selector) {

        static Header parse(String base64) {
            JWSHeader header;
            try {
                header = JWSHeader.parse(text(base64));
            } catch (ParseException | RuntimeException e) {
                throw new BadJwtException("the token's header is malformed", e);
            }
            if (!JWSAlgorithm.ES256.equals(header.getAlgorithm())
                    || (header.getType() != null && !JOSEObjectType.JWT.equals(header.getType()))
                    || header.getCriticalParams() != null
                    || !header.isBase64URLEncodePayload()) {
                throw new BadJwtException("the token is not an ordinary JWT with ES256");
            }
            var matcher =
                    new JWKMatcher.Builder(JWKMatcher.forJWSHeader(header)).curve(Curve.P_256);
            return new Header(header.toJSONObject(), new JWKSelector(matcher.build()));
        }
    }

    private record RecentHeader(Header header, Es256.Verifier verifier) {}
}
