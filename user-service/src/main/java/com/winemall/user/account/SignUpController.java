package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.tokens.Role;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.NewUser;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Creates an account with a password.
@Tag(name = "User")
@RestController
@RequestMapping("/api/users")
class SignUpController {

    private final PasswordVerifier verifier;
    private final PasswordHasher passwords;
    private final ProofOfWorkService proofs;
    private final IdempotencyService idempotency;
    private final LoginAttemptLimiter attempts;
    private final SignUpHandler signUps;

    SignUpController(
            PasswordVerifier verifier,
            PasswordHasher passwords,
            ProofOfWorkService proofs,
            IdempotencyService idempotency,
            LoginAttemptLimiter attempts,
            SignUpHandler signUps) {
        this.verifier = verifier;
        this.passwords = passwords;
        this.proofs = proofs;
        this.idempotency = idempotency;
        this.attempts = attempts;
        this.signUps = signUps;
    }

    /// The password is hashed before the transaction, so that no database connection is held
    /// meanwhile. A known address takes the same steps as a new one.
    @Operation(
            summary = "Sign up",
            description =
                    """
                    Creates an account and emails a confirmation link. `locale` is `ko` (the
                    default), `en` or another shop language. `marketing: true` gives marketing
                    consent.

                    The response does not reveal whether the address has an account. If it has, the
                    password opens a separate, unconfirmed account, and the owner gets an email.
                    `EMAIL_TAKEN` means that an account has both this address and this password.
                    After five sign-ups with one address, the client receives `LOGIN_LOCKED`.

                    If the shop requires proof of work, `PROOF_REQUIRED` includes an ALTCHA
                    `challenge` for this address. Solve it and send the payload as `proof`. Each
                    solution is valid for one account.
                    """)
    @PermitAll
    @ProblemCodes({
        "400 PASSWORD_TOO_COMMON",
        "403 PROOF_REQUIRED",
        "409 EMAIL_TAKEN",
        "429 LOGIN_LOCKED"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = Profile.class)))
    ResponseEntity<?> signUp(@Valid @RequestBody SignUp body, HttpServletRequest request) {
        var email = new EmailAddress(body.email());
        var solution = proofs.require(email, body.proof());
        var hash = passwords.hashForAddress(body.password(), email.key());
        boolean isHolder = verifier.isPasswordOfHolder(email, body.password());
        return idempotency.once(
                null,
                request,
                body.fingerprint(passwords),
                () -> {
                    solution.ifPresent(proofs::spend);
                    attempts.passwordChosen(email.value(), ClientNetwork.of(request));
                    if (isHolder) {
                        throw new EmailTakenException();
                    }
                    var newUser =
                            new NewUser(
                                    email,
                                    body.name(),
                                    hash,
                                    body.language(),
                                    Role.CUSTOMER,
                                    false);
                    var user =
                            signUps.withPassword(
                                    body.locale() == null ? newUser.withLocaleAsDefault() : newUser,
                                    Boolean.TRUE.equals(body.marketing()));
                    return ResponseEntity.created(URI.create("/api/users/" + user.id()))
                            .body(user.profile());
                });
    }

    /// A request to create an account.
    ///
    /// @param email the email address
    /// @param password the password: 10 to 128 characters, and not easy to guess
    /// @param name the user's name
    /// @param locale the preferred language
    /// @param proof the ALTCHA proof-of-work payload, after a `PROOF_REQUIRED` response
    /// @param marketing whether the user opted in to marketing emails
    record SignUp(
            @NotNull @ValidEmailAddress String email,
            @NotNull @PasswordLength Secret password,
            @NotNull @PersonName String name,
            @Nullable @ShopLanguage Language locale,
            @Nullable @Size(max = 1_000) String proof,
            @Nullable Boolean marketing) {

        Language language() {
            return Objects.requireNonNullElse(locale, Languages.DEFAULT);
        }

        /// Identifies a retried request. The fingerprint is stored for days, so it must not reveal
        /// the password.
        Map<String, String> fingerprint(PasswordHasher passwords) {
            return new TreeMap<>(
                    Map.of(
                            "email", email,
                            "password", passwords.fingerprint(password),
                            "name", name,
                            "locale", language().code(),
                            "marketing", String.valueOf(Boolean.TRUE.equals(marketing))));
        }
    }
}
