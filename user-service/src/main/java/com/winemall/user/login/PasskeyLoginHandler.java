package com.winemall.user.login;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.passkey.PasskeyAssertion;
import com.winemall.user.passkey.PasskeyChallengeService;
import com.winemall.user.passkey.PasskeyRejectedException;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.passkey.RelyingParty;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Issues tokens for a passkey.
@Component
class PasskeyLoginHandler {

    private static final String LOGIN_SCOPE = "login";

    private final PasskeyRepository passkeys;
    private final PasskeyChallengeService challenges;
    private final RelyingParty relyingParty;
    private final UserRepository users;
    private final LoginHandler logins;
    private final TransactionOperations transaction;

    PasskeyLoginHandler(
            PasskeyRepository passkeys,
            PasskeyChallengeService challenges,
            RelyingParty relyingParty,
            UserRepository users,
            LoginHandler logins,
            TransactionOperations transaction) {
        this.passkeys = passkeys;
        this.challenges = challenges;
        this.relyingParty = relyingParty;
        this.users = users;
        this.logins = logins;
        this.transaction = transaction;
    }

    String challengeToLogIn() {
        return challenges.issue(LOGIN_SCOPE);
    }

    /// @throws ProblemException `PASSKEY_UNKNOWN`, `PASSKEY_REJECTED` or `ACCOUNT_BLOCKED`
    TokenPair login(PasskeyAssertion assertion) {
        var credential =
                passkeys.find(assertion.credentialId()).orElseThrow(PasskeyLoginHandler::unknown);
        long signCount = relyingParty.verifyLogin(credential, assertion);
        return transaction.execute(_ -> {
            var user =
                    users.findLockedById(credential.owner().value())
                            .orElseThrow(PasskeyLoginHandler::unknown);
            challenges.spend(assertion.challenge(), LOGIN_SCOPE);
            if (!passkeys.use(credential, signCount)) {
                throw new PasskeyRejectedException();
            }
            return logins.loginWith("passkey", user);
        });
    }

    private static ProblemException unknown() {
        return new ProblemException(
                UserProblem.PASSKEY_UNKNOWN, "Log in another way, and add a new passkey");
    }
}
