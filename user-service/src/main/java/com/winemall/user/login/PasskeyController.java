package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Revocation;
import com.winemall.user.member.Reauthentication;
import com.winemall.user.passkey.NewPasskey;
import com.winemall.user.passkey.PasskeyAssertion;
import com.winemall.user.passkey.Passkeys;
import com.winemall.user.passkey.Passkeys.Passkey;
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

/// Passkeys, for browsers. Adding one and logging in each take two calls: the first returns a
/// challenge, and the second takes the device's answer to it.
@RestController
class PasskeyController {

    private static final String LOGIN = SessionCookies.PATH + "/passkey";
    private static final String OWN = "/api/users/me/passkeys";

    private final PasskeyHandler handler;
    private final Passkeys passkeys;
    private final RelyingParty relyingParty;
    private final Reauthentication reauthentication;
    private final SessionCookies cookies;

    PasskeyController(
            PasskeyHandler handler,
            Passkeys passkeys,
            RelyingParty relyingParty,
            Reauthentication reauthentication,
            SessionCookies cookies) {
        this.handler = handler;
        this.passkeys = passkeys;
        this.relyingParty = relyingParty;
        this.reauthentication = reauthentication;
        this.cookies = cookies;
    }

    @Operation(
            summary = "Begin a login with a passkey",
            description =
                    """
                    The answer is for `navigator.credentials.get`. Give the UTF-8 bytes of
                    `challenge` to the device, and send the text back with its answer. A challenge
                    counts once, within 10 minutes.
                    """)
    @PermitAll
    @PostMapping(LOGIN + "/challenge")
    PasskeyChallenge beginLogin() {
        return new PasskeyChallenge(handler.challengeToLogIn(), relyingParty.id());
    }

    @Operation(
            summary = "Log a browser in with a passkey",
            description =
                    """
                    A passkey is a discoverable credential of WebAuthn, whose device has to verify
                    its user. It needs neither a password nor a code. The answer has the cookies of
                    a login. Send the `challenge` as it was given, and all other bytes in base64url
                    without padding.
                    """)
    @PermitAll
    @ProblemCodes({"401 PASSKEY_REFUSED", "401 PASSKEY_UNKNOWN", "403 ACCOUNT_BLOCKED"})
    @PostMapping(LOGIN)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void login(
            @Valid @RequestBody PasskeyAssertion body,
            HttpServletRequest request,
            HttpServletResponse response) {
        cookies.logIn(request, response, handler.login(body));
    }

    @Operation(
            summary = "List the member's passkeys",
            description =
                    """
                    The oldest passkey comes first. A new password removes all passkeys, and so does
                    each change of the second factor that ends logins.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping(OWN)
    List<Passkey> list(Caller caller) {
        return passkeys.of(caller.id());
    }

    @Operation(
            summary = "Begin to add a passkey",
            description =
                    """
                    The answer is for `navigator.credentials.create`. Give the UTF-8 bytes of
                    `challenge` to the device, and send the text back with its answer. A challenge
                    counts once, within 10 minutes. A member can have ten passkeys.

                    The password and the code are checked as in a login. A `passwordless` member
                    sends no password, and needs the first access token of a login through a
                    provider, within 10 minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_SECOND_FACTOR",
        "403 EMAIL_NOT_CONFIRMED",
        "403 FRESH_LOGIN_REQUIRED",
        "409 TOO_MANY_PASSKEYS",
        "429 LOGIN_LOCKED"
    })
    @PostMapping(OWN + "/challenge")
    PasskeyOptions beginAdding(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @Valid @RequestBody PasskeyProof body,
            HttpServletRequest request) {
        var member = reauthentication.require(caller, token, body.password(), request);
        return new PasskeyOptions(
                handler.challengeToAdd(member, body.code()),
                relyingParty.id(),
                RelyingParty.userHandle(member.id()),
                RelyingParty.ALGORITHMS);
    }

    @Operation(
            summary = "Add a passkey",
            description =
                    """
                    This finishes what `POST /api/users/me/passkeys/challenge` has begun, and the
                    member gets a notice by mail. A name has up to 60 characters. Bytes are in
                    base64url without padding.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"401 PASSKEY_REFUSED", "403 ACCOUNT_BLOCKED", "409 TOO_MANY_PASSKEYS"})
    @PostMapping(OWN)
    @ResponseStatus(HttpStatus.CREATED)
    Passkey add(Caller caller, @Valid @RequestBody NewPasskey body) {
        return handler.add(caller.id(), body);
    }

    /// This needs no code, because the app may be on the device that was lost.
    @Operation(
            summary = "Remove a passkey",
            description =
                    """
                    The member's other logins end. A `passwordless` member sends no password, and
                    needs the first access token of a login through a provider, within 10 minutes.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "403 FRESH_LOGIN_REQUIRED",
        "404 NOT_FOUND",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping(OWN + "/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @PathVariable UUID id,
            @Valid @RequestBody PasskeyRemoval body,
            HttpServletRequest request) {
        var member = reauthentication.require(caller, token, body.password(), request);
        if (!handler.remove(member.id(), id, token.getClaimAsString(Revocation.LOGIN_CLAIM))) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, "You have no passkey with the id " + id);
        }
    }

    record PasskeyChallenge(String challenge, String rpId) {}

    record PasskeyOptions(
            String challenge, String rpId, String userHandle, List<Long> algorithms) {}

    record PasskeyProof(
            @Nullable @PasswordLength(min = 1) Secret password, @Nullable Secret code) {}

    record PasskeyRemoval(@Nullable @PasswordLength(min = 1) Secret password) {}
}
