package com.winemall.user.twofactor;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequiredException;
import com.winemall.starter.web.pictures.QrCode;
import com.winemall.tokens.Revocation;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordLength;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Users set up two-factor authentication in two steps, so that a user whose app does not work is
/// not locked out.
@RestController
class TwoFactorController {

    private static final String MY_TWO_FACTOR = "/api/users/me/two-factor";

    private final Clock clock;
    private final CurrentSettings settings;
    private final TwoFactorService factors;
    private final UserRepository users;
    private final PasswordVerifier passwords;
    private final TwoFactorChangeHandler changes;

    TwoFactorController(
            Clock clock,
            CurrentSettings settings,
            TwoFactorService factors,
            UserRepository users,
            PasswordVerifier passwords,
            TwoFactorChangeHandler changes) {
        this.clock = clock;
        this.settings = settings;
        this.factors = factors;
        this.users = users;
        this.passwords = passwords;
        this.changes = changes;
    }

    @Operation(
            summary = "Retrieve two-factor authentication status",
            description =
                    """
                    If `required` is true, the user's access tokens carry their staff role only
                    while two-factor authentication is enabled.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping(MY_TWO_FACTOR)
    State state(Caller caller) {
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        return new State(factors.isOn(user.id()), factors.isRequiredFor(user) ? true : null);
    }

    @Operation(
            summary = "Set up two-factor authentication",
            description =
                    """
                    Requires the password. Returns the TOTP secret for an authenticator app.
                    Complete the setup with `POST /api/users/me/two-factor/confirmation`.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 EMAIL_NOT_CONFIRMED",
        "409 TWO_FACTOR_ON",
        "429 LOGIN_LOCKED"
    })
    @PostMapping(MY_TWO_FACTOR)
    @ResponseStatus(HttpStatus.CREATED)
    Enrolment enrol(Caller caller, @Valid @RequestBody Password body, HttpServletRequest request) {
        var user = passwords.verify(caller, body.password(), request).user();
        var secret = factors.enrol(user);
        var uri = Totp.uri(settings.get().branding().name(), user.email(), secret);
        return new Enrolment(Totp.base32(secret), uri, QrCode.of(uri).dataUri());
    }

    @Operation(
            summary = "Enable two-factor authentication",
            description =
                    """
                    Verifies the first TOTP code, revokes the user's other sessions and removes all
                    passkeys. Returns single-use `recoveryCodes`.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"401 WRONG_TWO_FACTOR_CODE", "409 TWO_FACTOR_ON", "429 LOGIN_LOCKED"})
    @PostMapping(MY_TWO_FACTOR + "/confirmation")
    RecoveryCodes confirm(
            Caller caller, @AuthenticationPrincipal Jwt token, @Valid @RequestBody Code body) {
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        var codes =
                changes.confirm(user, body.code(), token.getClaimAsString(Revocation.LOGIN_CLAIM));
        SecurityLog.about(caller.id()).log("two-factor authentication set up");
        return new RecoveryCodes(codes);
    }

    @Operation(
            summary = "Disable two-factor authentication",
            description =
                    """
                    Requires the password and a code. If two-factor authentication is `required` for
                    the user, also revokes all sessions and removes all passkeys.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_TWO_FACTOR_CODE",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping(MY_TWO_FACTOR)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(
            Caller caller, @Valid @RequestBody PasswordAndCode body, HttpServletRequest request) {
        var verified = passwords.verify(caller, body.password(), request);
        factors.verify(verified.user(), body.code());
        remove(caller.id(), caller);
    }

    /// Lets an administrator help a user who has lost both the phone and the recovery codes.
    ///
    /// @param id the user ID
    @Operation(
            summary = "Reset a user's two-factor authentication",
            description =
                    """
                    Removes two-factor authentication and all passkeys of a staff member or customer, and
                    revokes their sessions. Returns 403 for your own ID. Requires a login within the
                    last five minutes (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @DeleteMapping("/api/staff/{id}/two-factor")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void reset(Caller caller, @PathVariable UUID id) {
        if (caller.id().value().equals(id)) {
            throw new ProblemException(
                    CommonProblem.FORBIDDEN,
                    "Remove your own two-factor authentication with your password and a code, at "
                            + MY_TWO_FACTOR);
        }
        StepUpRequiredException.check(clock.instant());
        if (!remove(new CustomerId(id), caller)) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND,
                    "No user with the id " + id + " has two-factor authentication");
        }
    }

    private boolean remove(CustomerId id, Caller by) {
        boolean removed = changes.remove(id, by.id());
        if (removed) {
            SecurityLog.about(id)
                    .addKeyValue("removedBy", by.id())
                    .log("two-factor authentication removed");
        }
        return removed;
    }

    /// A user's two-factor authentication status.
    ///
    /// @param on whether two-factor authentication is enabled
    /// @param required true if the user's role requires it; otherwise absent
    record State(boolean on, @Nullable Boolean required) {}

    /// A request to set up two-factor authentication.
    ///
    /// @param password the current password
    record Password(@NotNull @PasswordLength(min = 1) Secret password) {}

    /// A request to confirm two-factor authentication.
    ///
    /// @param code the TOTP code from the authenticator app
    record Code(@NotNull Secret code) {}

    /// A request to disable two-factor authentication.
    ///
    /// @param password the current password
    /// @param code the two-factor authentication code
    record PasswordAndCode(
            @NotNull @PasswordLength(min = 1) Secret password, @NotNull Secret code) {}

    /// The TOTP setup details for an authenticator app.
    ///
    /// @param secret the secret, for manual entry
    /// @param uri the `otpauth` URI
    /// @param qrCode the QR code of `uri`, as a data URI
    record Enrolment(String secret, String uri, String qrCode) {}

    /// The recovery codes for two-factor authentication.
    ///
    /// @param recoveryCodes the single-use codes that can replace a TOTP code
    record RecoveryCodes(List<String> recoveryCodes) {}
}
