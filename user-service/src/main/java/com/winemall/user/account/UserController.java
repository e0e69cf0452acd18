package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.settings.Languages;
import com.winemall.starter.clients.api.Profile;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.ValidEmailAddress;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.tokens.Revocation;
import com.winemall.tokens.Role;
import com.winemall.user.account.UpdateProfileHandler.UpdateProfile;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.DeleteAccountHandler;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.PasswordVerifier;
import com.winemall.user.domain.PersonName;
import com.winemall.user.domain.Reauthentication;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.ShopLanguage;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserNotFoundException;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.ConfirmEmailHandler;
import com.winemall.user.email.MailboxQuota;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.session.LoginHistoryRepository;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Sign-up, profile and account deletion.
@RestController
@RequestMapping("/api/users")
class UserController {

    private static final Logger log = LoggerFactory.getLogger(UserController.class);

    private final Reauthentication reauthentication;
    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final UpdateProfileHandler updateProfile;
    private final ConfirmEmailHandler confirmEmail;
    private final MarketingConsentService consents;
    private final DeleteAccountHandler deleteAccount;
    private final PasswordVerifier verifier;
    private final PasswordHasher passwords;
    private final SessionRepository sessions;
    private final LoginHistoryRepository loginHistory;
    private final ProofOfWorkService proofs;
    private final IdempotencyService idempotency;
    private final LoginAttemptLimiter attempts;
    private final MailboxQuota mailboxQuota;

    UserController(
            Reauthentication reauthentication,
            UserRepository users,
            RegisterUsersHandler registerUsers,
            UpdateProfileHandler updateProfile,
            ConfirmEmailHandler confirmEmail,
            MarketingConsentService consents,
            DeleteAccountHandler deleteAccount,
            PasswordVerifier verifier,
            PasswordHasher passwords,
            SessionRepository sessions,
            LoginHistoryRepository loginHistory,
            ProofOfWorkService proofs,
            IdempotencyService idempotency,
            LoginAttemptLimiter attempts,
            MailboxQuota mailboxQuota) {
        this.reauthentication = reauthentication;
        this.users = users;
        this.registerUsers = registerUsers;
        this.updateProfile = updateProfile;
        this.confirmEmail = confirmEmail;
        this.consents = consents;
        this.deleteAccount = deleteAccount;
        this.verifier = verifier;
        this.passwords = passwords;
        this.sessions = sessions;
        this.loginHistory = loginHistory;
        this.proofs = proofs;
        this.idempotency = idempotency;
        this.attempts = attempts;
        this.mailboxQuota = mailboxQuota;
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
                    return register(
                            body.locale() == null ? newUser.withLocaleAsDefault() : newUser,
                            Boolean.TRUE.equals(body.marketing()));
                });
    }

    private ResponseEntity<?> register(NewUser newUser, boolean marketing) {
        var user = registerUsers.signUp(newUser);
        consents.decide(user, marketing, MarketingChoice.Source.SIGN_UP);
        confirmEmail.request(user, newUser.email());
        log.atInfo().addKeyValue("customerId", user.id()).log("user registered");
        return ResponseEntity.created(URI.create("/api/users/" + user.id())).body(user.profile());
    }

    @Operation(
            summary = "Retrieve your profile",
            description =
                    """
                    Returns the current user, including any marketing consent and group IDs.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/me")
    Profile profile(Caller caller) {
        return users.findOneById(caller.id().value())
                .map(User::profile)
                .orElseThrow(AccountDeletedException::new);
    }

    @Operation(
            summary = "List your sessions",
            description =
                    """
                    Returns sessions, newest first. `active` is false for ended or expired sessions,
                    and `current` marks this request's session.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/me/logins")
    List<LoginHistoryRepository.Login> logins(Caller caller, @AuthenticationPrincipal Jwt token) {
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        return loginHistory.of(
                user.id(), user.role(), token.getClaimAsString(Revocation.LOGIN_CLAIM));
    }

    /// @param id the customer ID
    @Operation(summary = "List a customer's sessions", description = "For a data export by staff.")
    @RolesAllowed("ADMIN")
    @GetMapping("/{id}/logins")
    List<LoginHistoryRepository.Login> loginsOfCustomer(@PathVariable UUID id) {
        return users.findOneById(id)
                .map(user -> loginHistory.of(user.id(), user.role(), null))
                .orElse(List.of());
    }

    /// This needs the password, so that an intruder's login cannot end those of the owner. It needs
    /// no code, because the app may be on the device that was lost.
    ///
    /// @param id the session ID
    @Operation(
            summary = "Revoke a session",
            description =
                    """
                    The session's tokens stop working within a second or two. A `passwordless` user
                    omits the password and must use the first access token of a provider login,
                    within 10 minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 FRESH_LOGIN_REQUIRED",
        "404 NOT_FOUND",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping("/me/logins/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void endLogin(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @PathVariable UUID id,
            @Valid @RequestBody EndLogin body,
            HttpServletRequest request) {
        var user = reauthentication.require(caller, token, body.password(), request);
        if (!sessions.end(user.id(), id)) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, "You have no login with the id " + id);
        }
    }

    /// Users can read their own profile. Staff can read any, because they compare the name with an
    /// identity document when they hand an order over.
    ///
    /// @param id the user ID
    @Operation(
            summary = "Retrieve a user",
            description =
                    """
                    Staff can retrieve any user, and see `unclaimed: true` on imported accounts.
                    Customers can retrieve only their own profile.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}")
    Profile findById(Caller caller, @PathVariable UUID id) {
        return users.findOneById(id)
                .filter(_ -> caller.isStaff() || caller.id().value().equals(id))
                .map(User::profile)
                .orElseThrow(() -> new UserNotFoundException(id));
    }

    @Operation(
            summary = "Update your profile",
            description =
                    """
                    Updates the name, language or password. A password change requires
                    `currentPassword`, revokes all sessions, removes all passkeys and provider links,
                    and is confirmed by email.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "400 PASSWORD_TOO_COMMON",
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "429 LOGIN_LOCKED"
    })
    @PatchMapping("/me")
    Profile update(
            Caller caller, @Valid @RequestBody UpdateProfile update, HttpServletRequest request) {
        if (update.password() == null) {
            return updateProfile.handle(caller.id(), update).profile();
        }
        if (update.currentPassword() == null) {
            throw ProblemException.invalid("currentPassword", "is required to change the password");
        }
        var verified = verifier.verify(caller, update.currentPassword(), request);
        return updateProfile.handle(verified, update, update.password()).profile();
    }

    @Operation(
            summary = "Delete your account",
            description =
                    """
                    Requires the password. Revokes all access tokens, cancels unpaid orders, and
                    removes waitlist entries and provider links. Paid orders are refunded if they
                    are for pick-up or have no address. The deletion is confirmed by email.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "409 LAST_ADMINISTRATOR",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(
            Caller caller,
            @Valid @RequestBody AccountDeletionRequest body,
            HttpServletRequest request) {
        deleteAccount.handle(
                verifier.verify(caller, body.password(), request), mailboxQuota::takeForNotice);
    }

    /// A request to revoke a session.
    ///
    /// @param password the current password; omitted by passwordless users
    record EndLogin(@Nullable @PasswordLength(min = 1) Secret password) {}

    /// A request to delete the current user's account.
    ///
    /// @param password the current password
    record AccountDeletionRequest(@NotNull @PasswordLength(min = 1) Secret password) {}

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
