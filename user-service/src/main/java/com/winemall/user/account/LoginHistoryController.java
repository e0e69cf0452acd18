package com.winemall.user.account;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Revocation;
import com.winemall.user.authentication.Reauthentication;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.session.LoginHistoryRepository;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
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
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lists and ends a user's sessions.
@Tag(name = "User")
@RestController
@RequestMapping("/api/users")
class LoginHistoryController {

    private final Reauthentication reauthentication;
    private final UserRepository users;
    private final SessionRepository sessions;
    private final LoginHistoryRepository loginHistory;

    LoginHistoryController(
            Reauthentication reauthentication,
            UserRepository users,
            SessionRepository sessions,
            LoginHistoryRepository loginHistory) {
        this.reauthentication = reauthentication;
        this.users = users;
        this.sessions = sessions;
        this.loginHistory = loginHistory;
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

    /// A request to revoke a session.
    ///
    /// @param password the current password; omitted by passwordless users
    record EndLogin(@Nullable @PasswordLength(min = 1) Secret password) {}
}
