package com.winemall.user.secondfactor;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequired;
import com.winemall.starter.web.pictures.QrCode;
import com.winemall.tokens.Revocation;
import com.winemall.user.member.AccountDeleted;
import com.winemall.user.member.Members;
import com.winemall.user.member.PasswordVerifier;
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

/// Members set up a second factor in two steps, so that a member whose app does not work is not
/// locked out.
@RestController
class SecondFactorController {

    private static final String OWN = "/api/users/me/second-factor";

    private final Clock clock;
    private final CurrentSettings settings;
    private final SecondFactors factors;
    private final Members members;
    private final PasswordVerifier passwords;

    SecondFactorController(
            Clock clock,
            CurrentSettings settings,
            SecondFactors factors,
            Members members,
            PasswordVerifier passwords) {
        this.clock = clock;
        this.settings = settings;
        this.factors = factors;
        this.members = members;
        this.passwords = passwords;
    }

    @Operation(
            summary = "Find out whether the member has a second factor",
            description =
                    """
                    With `required`, the member is staff, and gets access tokens with that role only
                    while the second factor is on.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping(OWN)
    State state(Caller caller) {
        var member = members.findOneById(caller.id().value()).orElseThrow(AccountDeleted::new);
        return new State(factors.isOn(member.id()), factors.isRequiredFor(member) ? true : null);
    }

    @Operation(
            summary = "Begin to set up a second factor",
            description =
                    """
                    The call needs the member's password, and answers with the secret for an
                    authenticator app (TOTP). The second factor takes effect after
                    `POST /api/users/me/second-factor/confirmation`.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 EMAIL_NOT_CONFIRMED",
        "409 SECOND_FACTOR_ON",
        "429 LOGIN_LOCKED"
    })
    @PostMapping(OWN)
    @ResponseStatus(HttpStatus.CREATED)
    Enrolment enrol(Caller caller, @Valid @RequestBody Password body, HttpServletRequest request) {
        var member = passwords.verify(caller, body.password(), request).member();
        var secret = factors.enrol(member);
        var uri = Totp.uri(settings.get().look().name(), member.email(), secret);
        return new Enrolment(Totp.base32(secret), uri, QrCode.of(uri).dataUri());
    }

    @Operation(
            summary = "Turn the second factor on with its first code",
            description =
                    """
                    The member's other logins end, and all passkeys are removed. Each of the
                    `recoveryCodes` can be used once.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"401 WRONG_SECOND_FACTOR", "409 SECOND_FACTOR_ON", "429 LOGIN_LOCKED"})
    @PostMapping(OWN + "/confirmation")
    RecoveryCodes confirm(
            Caller caller, @AuthenticationPrincipal Jwt token, @Valid @RequestBody Code body) {
        var member = members.findOneById(caller.id().value()).orElseThrow(AccountDeleted::new);
        var codes =
                factors.confirm(
                        member, body.code(), token.getClaimAsString(Revocation.LOGIN_CLAIM));
        SecurityLog.about(caller.id()).log("second factor set up");
        return new RecoveryCodes(codes);
    }

    @Operation(
            summary = "Turn the member's second factor off",
            description =
                    """
                    The call needs the password and a code. If the second factor is `required`, all
                    logins end and all passkeys are removed.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_SECOND_FACTOR",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping(OWN)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(
            Caller caller, @Valid @RequestBody PasswordAndCode body, HttpServletRequest request) {
        var verified = passwords.verify(caller, body.password(), request);
        factors.verify(verified.member(), body.code());
        remove(caller.id(), caller);
    }

    /// Lets an administrator help a member who has lost both the phone and the recovery codes.
    @Operation(
            summary = "Remove the second factor of a member of staff",
            description =
                    """
                    The member's logins end, and all passkeys are removed. The id may be a
                    customer's, and the caller's own gets 403. The call needs a login of the last
                    five minutes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @DeleteMapping("/api/staff/{id}/second-factor")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void reset(Caller caller, @PathVariable UUID id) {
        if (caller.id().value().equals(id)) {
            throw new ProblemException(
                    CommonProblem.FORBIDDEN,
                    "Remove your own second factor with your password and a code, at " + OWN);
        }
        StepUpRequired.check(clock.instant());
        if (!remove(new CustomerId(id), caller)) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND,
                    "No member with the id " + id + " has a second factor");
        }
    }

    private boolean remove(CustomerId id, Caller by) {
        boolean removed = factors.remove(id, by.id());
        if (removed) {
            SecurityLog.about(id).addKeyValue("removedBy", by.id()).log("second factor removed");
        }
        return removed;
    }

    /// @param required true if the member's role counts only with a second factor; else absent
    record State(boolean on, @Nullable Boolean required) {}

    record Password(@NotNull @PasswordLength(min = 1) Secret password) {}

    record Code(@NotNull Secret code) {}

    record PasswordAndCode(
            @NotNull @PasswordLength(min = 1) Secret password, @NotNull Secret code) {}

    /// @param secret for typing into the app
    /// @param qrCode the same as an image, a data URI
    record Enrolment(String secret, String uri, String qrCode) {}

    record RecoveryCodes(List<String> recoveryCodes) {}
}
