package com.winemall.user.member;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.secret.ServiceSecret;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import org.altcha.altcha.Altcha;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/// Makes each sign-up cost some computing time, with the challenges of
/// [ALTCHA](https://altcha.org). A challenge is signed for one e-mail address, so a solution is of
/// no use for a second account, and nothing has to be stored.
@Component
class ProofsOfWork {

    private static final Logger log = LoggerFactory.getLogger(ProofsOfWork.class);
    private static final Duration VALID_FOR = Duration.ofMinutes(10);

    private final Settings settings;
    private final ServiceSecret secret;

    ProofsOfWork(Settings settings, ServiceSecret secret) {
        this.settings = settings;
        this.secret = secret;
    }

    /// @param proof ALTCHA's payload: the solved challenge as JSON in base64
    /// @throws ProblemException `PROOF_REQUIRED` with a new `challenge`, if the shop asks for a
    ///   proof and it is missing or invalid
    void require(EmailAddress email, @Nullable String proof) {
        if (settings.proofOfWork() == 0) {
            return;
        }
        var key =
                HexFormat.of()
                        .formatHex(secret.hmac(ServiceSecret.Purpose.PROOFS_OF_WORK, email.key()));
        if (proof == null || !isSolved(proof, key)) {
            throw new ProblemException(
                    UserProblem.PROOF_REQUIRED,
                    "Solve the challenge, and repeat the request with the solution as proof",
                    Map.of("challenge", challenge(key)));
        }
    }

    private static boolean isSolved(String proof, String key) {
        try {
            return Altcha.verifySolution(proof, key, true);
        } catch (Exception e) {
            // The library passes on any exception that its parsers throw.
            log.atDebug()
                    .addKeyValue("reason", e.getClass().getSimpleName())
                    .log("proof of work is malformed");
            return false;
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

    /// @param proofOfWork the most hashes that a sign-up takes; on average it takes half as many. 0
    ///   turns the proof off
    @Validated
    @ConfigurationProperties("winemall.sign-up")
    record Settings(@DefaultValue("0") @Min(0) @Max(10_000_000) long proofOfWork) {}
}
