package com.winemall.user.login;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.tokens.Revocation;
import com.winemall.user.authentication.Reauthentication;
import com.winemall.user.passkey.NewPasskey;
import com.winemall.user.passkey.PasskeyAssertion;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.passkey.PasskeyRepository.Passkey;
import com.winemall.user.passkey.RelyingParty;
import com.winemall.user.password.PasswordLength;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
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

/// Passkeys, for browsers. Adding one and logging in each take two requests: the first returns a
/// challenge, and the second takes the device's response to it.
@RestController
class PasskeyController {

    private static final String LOGIN = SessionCookieService.PATH + "/passkey";
    private static final String MY_PASSKEYS = "/api/users/me/passkeys";

    private final PasskeyHandler handler;
    private final PasskeyRepository passkeys;
    private final RelyingParty relyingParty;
    private final Reauthentication reauthentication;
    private final SessionCookieService cookies;
    private final PasskeyLoginHandler logins;

    PasskeyController(
            PasskeyHandler handler,
            PasskeyRepository passkeys,
            RelyingParty relyingParty,
            Reauthentication reauthentication,
            SessionCookieService cookies,
            PasskeyLoginHandler logins) {
        this.handler = handler;
        this.passkeys = passkeys;
        this.relyingParty = relyingParty;
        this.reauthentication = reauthentication;
        this.cookies = cookies;
        this.logins = logins;
    }

    @Operation(
            summary = "Start a passkey login",
            description =
                    """
                    Returns options for `navigator.credentials.get`. Pass the UTF-8 bytes of
                    `challenge` to the authenticator, and send the original string back with its
                    response. A challenge is single-use and expires after 10 minutes.
                    """)
    @PermitAll
    @SafeToRepeat
    @PostMapping(LOGIN + "/challenge")
    PasskeyChallenge beginLogin() {
        return new PasskeyChallenge(logins.challengeToLogIn(), relyingParty.id());
    }

    @Operation(
            summary = "Log in with a passkey",
            description =
                    """
                    A passkey is a discoverable WebAuthn credential with user verification, so no
                    password or code is required. The response sets the session cookies. Send
                    `challenge` unchanged, and all binary values in unpadded base64url.
                    """)
    @PermitAll
    @ProblemCodes({"401 PASSKEY_REJECTED", "401 PASSKEY_UNKNOWN", "403 ACCOUNT_BLOCKED"})
    @PostMapping(LOGIN)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void login(
            @Valid @RequestBody PasskeyAssertion body,
            HttpServletRequest request,
            HttpServletResponse response) {
        cookies.logIn(request, response, logins.login(body));
    }

    @Operation(
            summary = "List your passkeys",
            description =
                    """
                    Returns passkeys, oldest first. A password change removes all passkeys, as does
                    any two-factor authentication change that revokes sessions.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping(MY_PASSKEYS)
    List<Passkey> list(Caller caller) {
        return passkeys.of(caller.id());
    }

    /// @param id the customer ID
    @Operation(summary = "List a customer's passkeys", description = "For a data export by staff.")
    @RolesAllowed("ADMIN")
    @GetMapping("/api/users/{id}/passkeys")
    List<Passkey> listOfCustomer(@PathVariable UUID id) {
        return passkeys.of(new CustomerId(id));
    }

    @Operation(
            summary = "Start passkey registration",
            description =
                    """
                    Returns options for `navigator.credentials.create`. Pass the UTF-8 bytes of
                    `challenge` to the authenticator, and send the original string back with its
                    response. A challenge is single-use and expires after 10 minutes. A user can
                    have up to ten passkeys.

                    The password and code are verified as for a login. A `passwordless` user omits
                    the password and must use the first access token of a provider login, within 10
                    minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_TWO_FACTOR_CODE",
        "403 EMAIL_NOT_CONFIRMED",
        "403 FRESH_LOGIN_REQUIRED",
        "409 TOO_MANY_PASSKEYS",
        "429 LOGIN_LOCKED"
    })
    @PostMapping(MY_PASSKEYS + "/challenge")
    PasskeyOptions beginAdding(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @Valid @RequestBody PasskeyProof body,
            HttpServletRequest request) {
        var user = reauthentication.require(caller, token, body.password(), request);
        return new PasskeyOptions(
                handler.challengeToAdd(user, body.code()),
                relyingParty.id(),
                RelyingParty.userHandle(user.id()),
                RelyingParty.ALGORITHMS);
    }

    @Operation(
            summary = "Register a passkey",
            description =
                    """
                    Completes the registration started by `POST /api/users/me/passkeys/challenge`
                    and notifies the user by email. The name can be up to 60 characters. Send binary
                    values in unpadded base64url.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"401 PASSKEY_REJECTED", "403 ACCOUNT_BLOCKED", "409 TOO_MANY_PASSKEYS"})
    @PostMapping(MY_PASSKEYS)
    @ResponseStatus(HttpStatus.CREATED)
    Passkey add(Caller caller, @Valid @RequestBody NewPasskey body) {
        return handler.add(caller.id(), body, relyingParty.verifyNew(caller.id(), body));
    }

    /// This needs no code, because the app may be on the device that was lost.
    ///
    /// @param id the passkey ID
    @Operation(
            summary = "Delete a passkey",
            description =
                    """
                    Also revokes the user's other sessions. A `passwordless` user omits the password
                    and must use the first access token of a provider login, within 10 minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "403 FRESH_LOGIN_REQUIRED",
        "404 NOT_FOUND",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping(MY_PASSKEYS + "/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @PathVariable UUID id,
            @Valid @RequestBody PasskeyRemoval body,
            HttpServletRequest request) {
        var user = reauthentication.require(caller, token, body.password(), request);
        if (!handler.remove(user.id(), id, token.getClaimAsString(Revocation.LOGIN_CLAIM))) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, "You have no passkey with the id " + id);
        }
    }

    /// The WebAuthn options for a passkey login.
    ///
    /// @param challenge the challenge issued by the server; valid once, for 10 minutes
    /// @param rpId the WebAuthn relying party ID
    record PasskeyChallenge(String challenge, String rpId) {}

    /// The WebAuthn options for registering a passkey.
    ///
    /// @param challenge the challenge issued by the server; valid once, for 10 minutes
    /// @param rpId the WebAuthn relying party ID
    /// @param userHandle the WebAuthn user handle, in base64url
    /// @param algorithms the accepted COSE algorithm identifiers
    record PasskeyOptions(
            String challenge, String rpId, String userHandle, List<Long> algorithms) {}

    /// The credentials required to register a passkey.
    ///
    /// @param password the current password; omitted by passwordless users
    /// @param code the two-factor authentication code, if enabled for the account
    record PasskeyProof(
            @Nullable @PasswordLength(min = 1) Secret password, @Nullable Secret code) {}

    /// A request to delete a passkey.
    ///
    /// @param password the current password; omitted by passwordless users
    record PasskeyRemoval(@Nullable @PasswordLength(min = 1) Secret password) {}
}
