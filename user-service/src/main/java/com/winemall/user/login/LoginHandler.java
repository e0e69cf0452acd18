package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.member.Member;
import com.winemall.user.member.Members;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.secondfactor.SecondFactors;
import com.winemall.user.session.Sessions;
import com.winemall.user.session.Sessions.Renewal;
import com.winemall.user.token.AccessTokenIssuer;
import com.winemall.user.token.AccessTokenIssuer.AccessToken;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Issues tokens for a password or for a refresh token.
@Component
class LoginHandler {

    private final PasswordVerifier verifier;
    private final SecondFactors secondFactors;
    private final Members members;
    private final Sessions sessions;
    private final AccessTokenIssuer accessTokens;
    private final TransactionOperations transaction;

    LoginHandler(
            PasswordVerifier verifier,
            SecondFactors secondFactors,
            Members members,
            Sessions sessions,
            AccessTokenIssuer accessTokens,
            TransactionOperations transaction) {
        this.verifier = verifier;
        this.secondFactors = secondFactors;
        this.members = members;
        this.sessions = sessions;
        this.accessTokens = accessTokens;
        this.transaction = transaction;
    }

    /// @throws ProblemException `BAD_CREDENTIALS`, `LOGIN_LOCKED`, `CODE_REQUIRED` or
    ///   `WRONG_SECOND_FACTOR`
    TokenPair login(Credentials credentials, String client) {
        var verified = verifier.verify(credentials.email(), credentials.password(), client);
        secondFactors.verify(verified.member(), credentials.code());
        return transaction.execute(_ -> {
            var member = verifier.lock(verified);
            return tokens(member, sessions.open(member.id(), null));
        });
    }

    /// @param repeatable see [Sessions#renew]
    /// @throws ProblemException `BAD_CREDENTIALS` or `REFRESH_REUSED`
    TokenPair refresh(Secret refreshToken, boolean repeatable) {
        return switch (sessions.renew(refreshToken, repeatable)) {
            case Renewal.Renewed(var customerId, var successor, var beganAtProvider) -> {
                var member =
                        members.findOneById(customerId.value()).orElseThrow(LoginHandler::notValid);
                // A new password may have been stored since the renewal. An access token with the
                // member's new version would then escape the revocation.
                if (sessions.isEndedByNewPassword(successor)) {
                    throw notValid();
                }
                // The member has become staff since logging in at the provider, and staff must log
                // in with their password.
                if (beganAtProvider && member.role() != Role.CUSTOMER) {
                    sessions.end(successor);
                    throw notValid();
                }
                yield tokens(member, successor);
            }
            case Renewal.Reused() ->
                    throw new ProblemException(
                            UserProblem.REFRESH_REUSED, "This login has ended; log in again");
            case Renewal.NotValid() -> throw notValid();
        };
    }

    TokenPair tokensAfterProviderLogin(Member member, Secret refreshToken) {
        return pair(accessTokens.issueAfterProviderLogin(member), refreshToken);
    }

    private TokenPair tokens(Member member, Secret refreshToken) {
        return pair(accessTokens.issue(member, secondFactors.roleOf(member)), refreshToken);
    }

    private static TokenPair pair(AccessToken accessToken, Secret refreshToken) {
        return new TokenPair(
                accessToken.value(), "Bearer", accessToken.expiresIn().toSeconds(), refreshToken);
    }

    /// The code is not `UNAUTHENTICATED`, because many clients answer that with another refresh.
    private static ProblemException notValid() {
        return new ProblemException(
                UserProblem.BAD_CREDENTIALS,
                "The refresh token is unknown, expired or logged out; log in again");
    }

    /// The response to a login or a refresh.
    ///
    /// @param expiresIn seconds until the access token expires
    record TokenPair(Secret accessToken, String tokenType, long expiresIn, Secret refreshToken) {}
}
