package com.winemall.user.token;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.clients.api.user.AuditorApi;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import jakarta.annotation.security.PermitAll;
import java.security.MessageDigest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.RestController;

/// Issues tokens for the scheduled audit in exchange for a shared secret. The gateway has no route
/// to it.
@RestController
class AuditorController implements AuditorApi {

    private static final SecretSetting SETTING =
            new SecretSetting("winemall.auditor.secret", "this-auditor-is-for-the-local-mall-only");

    /// The token lives for as long as an audit may take.
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(10);

    private final byte @Nullable [] secretHash;
    private final AccessTokenIssuer tokens;

    /// @throws InvalidSettingException if the secret is too short or the local mall's
    AuditorController(AuditorSettings settings, AccessTokenIssuer tokens, Environment environment) {
        var secret = settings.secret();
        if (secret != null) {
            SETTING.require(secret, environment);
        }
        this.secretHash = secret == null ? null : Sha256.of(secret.value());
        this.tokens = tokens;
    }

    @PermitAll
    @Override
    public Token token(Credentials body) {
        if (secretHash == null
                || !MessageDigest.isEqual(secretHash, Sha256.of(body.secret().value()))) {
            throw new ProblemException(
                    UserProblem.BAD_CREDENTIALS, "This is not the auditor's secret");
        }
        var token = tokens.issueToAuditor(TOKEN_LIFETIME);
        return new Token(token.value(), "Bearer", token.expiresIn().toSeconds());
    }

    /// @param secret the secret shared with order-orchestrator; without one, no token is issued
    @ConfigurationProperties("winemall.auditor")
    record AuditorSettings(@Nullable Secret secret) {}
}
