package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.session.SessionRepository.RefreshResult;
import com.winemall.user.session.SessionRepository.Use;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Issues new tokens for refresh tokens. Any number of refreshes share one transaction (ADR 51).
@Component
class TokenRefreshHandler {

    /// The code is not `UNAUTHENTICATED`, because many clients respond to that with another
    /// refresh.
    private static final Outcome NOT_VALID =
            new Outcome.Rejected(
                    UserProblem.BAD_CREDENTIALS,
                    "The refresh token is unknown, expired or logged out; log in again");

    private static final Outcome REUSED =
            new Outcome.Rejected(UserProblem.REFRESH_REUSED, "This login has ended; log in again");

    private final SessionRepository sessions;
    private final UserRepository users;
    private final LoginHandler logins;
    private final TransactionOperations transaction;

    TokenRefreshHandler(
            SessionRepository sessions,
            UserRepository users,
            LoginHandler logins,
            TransactionOperations transaction) {
        this.sessions = sessions;
        this.users = users;
        this.logins = logins;
        this.transaction = transaction;
    }

    /// Refreshes one login.
    ///
    /// @param retryable whether a retry is accepted; see [Use]
    /// @param key the idempotency key; see [Use]
    /// @throws ProblemException `BAD_CREDENTIALS` or `REFRESH_REUSED`
    TokenPair refresh(Secret refreshToken, boolean retryable, @Nullable Secret key) {
        return switch (refresh(List.of(new Use(refreshToken, retryable, Duration.ZERO, key)))
                .getFirst()) {
            case Outcome.Issued(var tokens) -> tokens;
            case Outcome.Rejected(var problem, var detail) ->
                    throw new ProblemException(problem, detail);
        };
    }

    /// Returns one outcome for each use. The access tokens are signed after the commit, so that no
    /// connection is held meanwhile.
    List<Outcome> refresh(List<Use> uses) {
        var batch =
                transaction.execute(_ -> {
                    var refreshes = sessions.refresh(uses);
                    return new Batch(refreshes, usersOfValidLogins(refreshes));
                });
        return batch.refreshes().stream().map(it -> outcome(it, batch.usersByLogin())).toList();
    }

    /// Returns the user of each login that may get an access token, by the login's id. Logins that
    /// are too old are ended.
    private Map<UUID, User> usersOfValidLogins(List<RefreshResult> refreshes) {
        var refreshed =
                refreshes.stream()
                        .filter(RefreshResult.Refreshed.class::isInstance)
                        .map(RefreshResult.Refreshed.class::cast)
                        .toList();
        var ids = refreshed.stream().map(it -> it.customerId().value()).toList();
        var byId = users.findByIdIn(ids).stream().collect(Collectors.toMap(User::id, it -> it));
        // A new password may have been stored before the users were read. An access token with
        // the user's new version would then escape the revocation.
        var ended =
                sessions.endedByNewPassword(
                        refreshed.stream().map(RefreshResult.Refreshed::session).toList());
        Map<UUID, User> byLogin = new HashMap<>();
        for (var refresh : refreshed) {
            var session = refresh.session();
            var user = byId.get(refresh.customerId());
            if (user == null || ended.contains(session.id())) {
                continue;
            }
            if (session.isRefreshable(user.role(), session.refreshedAt())) {
                byLogin.put(session.id(), user);
            } else {
                sessions.expire(user.id(), session);
            }
        }
        return byLogin;
    }

    private Outcome outcome(RefreshResult refresh, Map<UUID, User> usersByLogin) {
        return switch (refresh) {
            case RefreshResult.Refreshed(_, var session) -> {
                var user = usersByLogin.get(session.id());
                yield user == null ? NOT_VALID : new Outcome.Issued(logins.tokens(user, session));
            }
            case RefreshResult.Reused() -> REUSED;
            case RefreshResult.NotValid() -> NOT_VALID;
        };
    }

    private record Batch(List<RefreshResult> refreshes, Map<UUID, User> usersByLogin) {}

    sealed interface Outcome {

        record Issued(TokenPair tokens) implements Outcome {}

        record Rejected(Problem problem, String detail) implements Outcome {}
    }
}
