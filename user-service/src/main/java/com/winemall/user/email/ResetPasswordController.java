package com.winemall.user.email;

import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.email.EmailTokenRepository.Requester;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Sets a new password for users who have forgotten theirs, by a link in an email.
@RestController
@RequestMapping("/api/auth/password-resets")
class ResetPasswordController {

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final AccessLinkSender links;
    private final ClaimAccountHandler claimAccount;
    private final PasswordHasher passwords;
    private final TransactionOperations transaction;
    private final ResetPasswordHandler resetPassword;

    ResetPasswordController(
            UserRepository users,
            EmailTokenRepository tokens,
            AccessLinkSender links,
            ClaimAccountHandler claimAccount,
            PasswordHasher passwords,
            TransactionOperations transaction,
            ResetPasswordHandler resetPassword) {
        this.users = users;
        this.tokens = tokens;
        this.links = links;
        this.claimAccount = claimAccount;
        this.passwords = passwords;
        this.transaction = transaction;

        this.resetPassword = resetPassword;
    }

    /// The response does not reveal whether the address has an account.
    @Operation(
            summary = "Request a password reset",
            description =
                    """
                    Returns 202 for any address. Emails a `/reset?token=` link to a registered user,
                    or a `/claim?token=` link to an unclaimed account.
                    """)
    @PermitAll
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    void request(@Valid @RequestBody PasswordResetLinkRequest body) {
        var email = new EmailAddress(body.email());
        transaction.executeWithoutResult(_ ->
                users.findByEmailKey(email.key())
                        .ifPresentOrElse(this::sendLink, () -> sendSignUpLink(email)));
    }

    /// An account that shares an address remains when the holder is gone. A login link replaces it.
    private void sendSignUpLink(EmailAddress email) {
        users.findFirstBySharedEmailKey(email.key())
                .ifPresent(user -> links.sendSignUpLink(email, user.locale()));
    }

    /// An unclaimed account has never had a password, so it gets the link that claims it.
    private void sendLink(User user) {
        if (user.isUnclaimed()) {
            claimAccount.sendLink(user, Requester.VISITOR);
        } else {
            links.sendResetLink(user);
        }
    }

    /// Sets the new password. This ends all of the user's logins, and lifts this client's lockout
    /// after wrong passwords.
    ///
    /// @throws ProblemException `INVALID_LINK`
    @Operation(
            summary = "Reset a password",
            description =
                    """
                    Sets a new or a first password, confirms the email address and revokes all
                    sessions. Returns the profile, whose `email` a client needs to log in.

                    An unconfirmed customer account may be a stranger's, so the address gets a new
                    account instead. Its unconfirmed accounts become guests, whose orders can be
                    claimed.
                    """)
    @PermitAll
    @ProblemCodes({"400 INVALID_LINK", "400 PASSWORD_TOO_COMMON"})
    @PutMapping
    Profile reset(@Valid @RequestBody Reset body, HttpServletRequest request) {
        boolean isRecovery = tokens.find(body.token(), Purpose.RECOVER_ADMINISTRATOR).isPresent();
        var purpose = isRecovery ? Purpose.RECOVER_ADMINISTRATOR : Purpose.RESET_PASSWORD;
        var link = tokens.find(body.token(), purpose).orElseThrow(InvalidLinkException::new);
        var hash = passwords.hash(body.password());
        return resetPassword
                .handle(body.token(), purpose, link, hash, ClientNetwork.of(request))
                .profile();
    }

    /// A request for a password reset link.
    ///
    /// @param email the email address
    record PasswordResetLinkRequest(@NotNull @ValidEmailAddress String email) {}

    /// A request to reset a password.
    ///
    /// @param token the token from the emailed link
    /// @param password the new password
    record Reset(@NotNull Secret token, @NotNull @PasswordLength Secret password) {}
}
