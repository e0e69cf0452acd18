package com.winemall.user;

import com.winemall.starter.web.Problem;

/// The problem codes of user-service.
public interface UserProblem {

    Problem EMAIL_TAKEN =
            new Problem("EMAIL_TAKEN", 409, "This email address already has an account");

    /// Does not say which of address and password was wrong.
    Problem BAD_CREDENTIALS = new Problem("BAD_CREDENTIALS", 401, "The credentials are not valid");

    Problem INVALID_LINK = new Problem("INVALID_LINK", 400, "The link is not valid");
    Problem LOGIN_REQUIRED =
            new Problem("LOGIN_REQUIRED", 403, "The link works only with its account's login");

    Problem SIGN_UP_REQUIRED =
            new Problem("SIGN_UP_REQUIRED", 422, "The address has no account yet");
    Problem SUBSCRIPTION_LIMIT_REACHED =
            new Problem(
                    "SUBSCRIPTION_LIMIT_REACHED",
                    429,
                    "Too many subscriptions come from this network");
    Problem NOT_A_GUEST = new Problem("NOT_A_GUEST", 409, "The customer is not a guest");
    Problem CORRECTION_LIMIT_REACHED =
            new Problem("CORRECTION_LIMIT_REACHED", 409, "The address cannot be corrected again");
    Problem PASSWORD_TOO_COMMON =
            new Problem("PASSWORD_TOO_COMMON", 400, "The password is too easy to guess");
    Problem PROOF_REQUIRED =
            new Problem("PROOF_REQUIRED", 403, "The sign-up needs a proof of work");
    Problem LAST_ADMINISTRATOR =
            new Problem("LAST_ADMINISTRATOR", 409, "The shop needs an administrator");
    Problem GROUP_NAME_TAKEN = new Problem("GROUP_NAME_TAKEN", 409, "Another group has this name");
    Problem TOO_MANY_GROUPS = new Problem("TOO_MANY_GROUPS", 409, "There would be too many groups");
    Problem ACCOUNT_CLAIMED =
            new Problem("ACCOUNT_CLAIMED", 409, "The account has already been claimed");
    Problem ACCOUNT_BLOCKED = new Problem("ACCOUNT_BLOCKED", 403, "The account is blocked");
    Problem ACCOUNT_OF_STAFF =
            new Problem("ACCOUNT_OF_STAFF", 409, "The account belongs to a member of staff");
    Problem CUSTOMER_IN_SALE =
            new Problem("CUSTOMER_IN_SALE", 409, "The customer is taking part in a running sale");
    Problem UNDER_AGE = new Problem("UNDER_AGE", 403, "We sell to adults only");
    Problem IDENTIFICATION_INCOMPLETE =
            new Problem("IDENTIFICATION_INCOMPLETE", 422, "The certificate does not identify you");
    Problem LOGIN_LOCKED = new Problem("LOGIN_LOCKED", 429, "Too many wrong passwords in a row");

    /// This is reported only if the password was right.
    Problem CODE_REQUIRED =
            new Problem("CODE_REQUIRED", 401, "This account needs a two-factor code");

    Problem WRONG_TWO_FACTOR_CODE =
            new Problem("WRONG_TWO_FACTOR_CODE", 401, "The code is wrong or has already been used");
    Problem TWO_FACTOR_ON =
            new Problem("TWO_FACTOR_ON", 409, "The account already has two-factor authentication");
    Problem PROVIDER_LOGIN_FAILED =
            new Problem("PROVIDER_LOGIN_FAILED", 401, "The login at the provider is not valid");

    Problem PROVIDER_UNAVAILABLE =
            new Problem("PROVIDER_UNAVAILABLE", 503, "The login provider is not responding");

    Problem PASSWORD_REQUIRED =
            new Problem("PASSWORD_REQUIRED", 403, "This account logs in with its password only");

    Problem FRESH_LOGIN_REQUIRED =
            new Problem("FRESH_LOGIN_REQUIRED", 403, "This needs a new login at the provider");

    Problem PASSKEY_REJECTED =
            new Problem("PASSKEY_REJECTED", 401, "The passkey response is not valid");
    Problem PASSKEY_UNKNOWN = new Problem("PASSKEY_UNKNOWN", 401, "No account has this passkey");
    Problem TOO_MANY_PASSKEYS =
            new Problem("TOO_MANY_PASSKEYS", 409, "The account has too many passkeys");

    Problem REFRESH_REUSED =
            new Problem("REFRESH_REUSED", 401, "The refresh token has been used before");
}
