package com.winemall.user.passkey;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.secret.ServiceSecret;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// The challenges that devices sign. A challenge carries its expiry and an HMAC, so any instance
/// can check it, and issuing one stores nothing. It gets a row only when it is spent.
@Component
public class PasskeyChallengeService implements RetentionPolicyProvider {

    private static final Duration VALID_FOR = Duration.ofMinutes(10);

    /// Much longer than a challenge is valid, because the clocks of instances may differ.
    private static final Duration SPENT_RETENTION = Duration.ofHours(1);

    private final ServiceSecret secret;
    private final JdbcClient jdbc;
    private final Clock clock;

    PasskeyChallengeService(ServiceSecret secret, JdbcClient jdbc, Clock clock) {
        this.secret = secret;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @param scope the operation that the challenge is valid for; it cannot be read from the
    ///   challenge
    public String issue(String scope) {
        long expiry = clock.instant().plus(VALID_FOR).getEpochSecond();
        return signed(Long.toString(expiry), RandomToken.next().value(), scope);
    }

    /// @throws PasskeyRejectedException if the challenge was not issued for this scope, has expired
    ///   or has been spent
    @Transactional(propagation = Propagation.MANDATORY)
    public void spend(String challenge, String scope) {
        if (!isValid(challenge, scope)) {
            throw new PasskeyRejectedException();
        }
        int added =
                jdbc.sql(
                                """
                                insert into spent_passkey_challenge (challenge, spent_at)
                                values (:challenge, :now)
                                on conflict do nothing
                                """)
                        .param("challenge", challenge)
                        .param("now", utc(clock.instant()))
                        .update();
        if (added == 0) {
            throw new PasskeyRejectedException();
        }
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "spent_passkey_challenge", "spent_at < :before", SPENT_RETENTION));
    }

    private boolean isValid(String challenge, String scope) {
        var parts = challenge.split("\\.", 3);
        return parts.length == 3
                && MessageDigest.isEqual(
                        signed(parts[0], parts[1], scope).getBytes(UTF_8),
                        challenge.getBytes(UTF_8))
                && clock.instant().getEpochSecond() < Long.parseLong(parts[0]);
    }

    private String signed(String expiry, String nonce, String scope) {
        var content = expiry + "." + nonce + ".";
        return content
                + HexFormat.of()
                        .formatHex(
                                secret.hmac(
                                        ServiceSecret.Purpose.PASSKEY_CHALLENGES, content + scope));
    }
}
