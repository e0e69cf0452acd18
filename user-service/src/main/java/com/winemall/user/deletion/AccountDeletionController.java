package com.winemall.user.deletion;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.email.MailboxQuota;
import com.winemall.user.password.PasswordLength;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets users delete their own account.
@Tag(name = "User")
@RestController
@RequestMapping("/api/users")
class AccountDeletionController {

    private final DeleteAccountHandler deleteAccount;
    private final PasswordVerifier verifier;
    private final MailboxQuota mailboxQuota;

    AccountDeletionController(
            DeleteAccountHandler deleteAccount,
            PasswordVerifier verifier,
            MailboxQuota mailboxQuota) {
        this.deleteAccount = deleteAccount;
        this.verifier = verifier;
        this.mailboxQuota = mailboxQuota;
    }

    @Operation(
            summary = "Delete your account",
            description =
                    """
                    Requires the password. Revokes all access tokens, cancels unpaid orders, and
                    removes waitlist entries and provider links. Paid orders are refunded if they
                    are for pick-up or have no address. The deletion is confirmed by email.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "409 LAST_ADMINISTRATOR",
        "429 LOGIN_LOCKED"
    })
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(
            Caller caller,
            @Valid @RequestBody AccountDeletionRequest body,
            HttpServletRequest request) {
        deleteAccount.handle(
                verifier.verify(caller, body.password(), request), mailboxQuota::takeForNotice);
    }

    /// A request to delete the current user's account.
    ///
    /// @param password the current password
    record AccountDeletionRequest(@NotNull @PasswordLength(min = 1) Secret password) {}
}
