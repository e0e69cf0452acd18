package com.winemall.user.account;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.secret.ServiceSecret;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.altcha.altcha.Altcha;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import tools.jackson.databind.json.JsonMapper;

/// Makes each sign-up cost some computing time, with the challenges of
/// [ALTCHA](https://altcha.org). A challenge is signed for one email address, and its solution
/// opens one account. Otherwise that account could be deleted and opened again for free.
@Component
class ProofOfWorkService implements RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(ProofOfWorkService.class);
    private static final Duration VALID_FOR = Duration.ofMinutes(10);

    /// Much longer than a challenge is valid, because the clocks of instances may differ.
    private static final Duration SPENT_RETENTION = Duration.ofHours(1);

    private final Settings settings;
    private final ServiceSecret secret;
    private final JdbcClient jdbc;
    private final Clock clock;

    ProofOfWorkService(Settings settings, ServiceSecret secret, JdbcClient jdbc, Clock clock) {
        this.settings = settings;
        this.secret = secret;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @param proof ALTCHA's payload: the solved challenge as JSON in base64
    /// @return what the caller has to [#spend]; empty if the shop requires no proof
    /// @throws ProblemException `PROOF_REQUIRED` with a new `challenge`, if the shop requires a
    ///   proof and it is missing or invalid
    Optional<Solution> require(EmailAddress email, @Nullable String proof) {
        if (settings.proofOfWork() == 0) {
            return Optional.empty();
        }
        var solution = proof == null ? null : verify(email, proof);
        if (solution == null) {
            throw proofRequired(email);
        }
        return Optional.of(solution);
    }

    /// Call this in the transaction that opens the account, so that a sign-up that fails or is
    /// retried with its `Idempotency-Key` needs no new proof.
    ///
    /// @throws ProblemException `PROOF_REQUIRED` if the challenge has been spent before
    void spend(Solution solution) {
        if (!trySpend(solution)) {
            throw proofRequired(solution.email());
        }
    }

    /// Like [#spend], but returns false instead of throwing.
    boolean trySpend(Solution solution) {
        int added =
                jdbc.sql(
                                """
                                insert into spent_challenge (challenge, spent_at)
                                values (:challenge, :now)
                                on conflict do nothing
                                """)
                        .param("challenge", solution.challenge())
                        .param("now", utc(clock.instant()))
                        .update();
        return added == 1;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("spent_challenge", "spent_at < :before", SPENT_RETENTION));
    }

    ProblemException proofRequired(EmailAddress email) {
        return new ProblemException(
                UserProblem.PROOF_REQUIRED,
                "Solve the challenge, and retry the request with the solution as proof",
                Map.of("challenge", challenge(keyFor(email))));
    }

    private String keyFor(EmailAddress email) {
        return HexFormat.of()
                .formatHex(secret.hmac(ServiceSecret.Purpose.PROOFS_OF_WORK, email.key()));
    }

    private @Nullable Solution verify(EmailAddress email, String proof) {
        try {
            var payload =
                    JsonMapper.shared()
                            .readValue(Base64.getDecoder().decode(proof), Altcha.Payload.class);
            return Altcha.verifySolution(payload, keyFor(email), true)
                    ? new Solution(email, payload.challenge)
                    : null;
        } catch (Exception e) {
            // The library passes on any exception that its parsers throw.
            log.atDebug()
                    .addKeyValue("reason", e.getClass().getSimpleName())
                    .log("proof of work is malformed");
            return null;
        }
    }

    private Altcha.Challenge challenge(String key) {
        var options =
                new Altcha.ChallengeOptions()
                        .setHmacKey(key)
                        .setMaxNumber(settings.proofOfWork())
                        .setSecureRandomNumber(true)
                        .setExpiresInSeconds(VALID_FOR.toSeconds());
        try {
            return Altcha.createChallenge(options);
        } catch (Exception e) {
            throw new IllegalStateException("cannot create a challenge", e);
        }
    }

    /// @param challenge the signed hash, which is the same however the payload is written
    record Solution(EmailAddress email, String challenge) {}

    /// @param proofOfWork the most hashes that a sign-up takes; on average it takes half as many. 0
    ///   turns the proof off
    @Validated
    @ConfigurationProperties("winemall.sign-up")
    record Settings(@DefaultValue("0") @Min(0) @Max(10_000_000) long proofOfWork) {}
}
