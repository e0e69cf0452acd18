package com.winemall.user.directory;

import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.AccountBlock;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserNotFoundException;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.session.RevocationRepository;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff block and unblock a customer's account.
@Tag(name = "CustomerRecord")
@RestController
@RequestMapping("/api/users")
@Transactional
class AccountBlockController {

    private final UserRepository users;
    private final UserEventPublisher events;
    private final SessionRepository sessions;
    private final RevocationRepository revocations;
    private final Clock clock;

    AccountBlockController(
            UserRepository users,
            UserEventPublisher events,
            SessionRepository sessions,
            RevocationRepository revocations,
            Clock clock) {
        this.users = users;
        this.events = events;
        this.sessions = sessions;
        this.revocations = revocations;
        this.clock = clock;
    }

    /// Staff cannot be blocked, so that they cannot lock each other or the last administrator out.
    ///
    /// @param id the customer ID
    @Operation(
            summary = "Block a customer",
            description =
                    """
                    Revokes the customer's sessions and prevents all logins, including by passkey or
                    provider. The reason can be up to 500 characters. This endpoint is idempotent.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 NOT_FOUND", "409 ACCOUNT_OF_STAFF"})
    @PutMapping("/{id}/block")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void block(Caller caller, @PathVariable UUID id, @Valid @RequestBody BlockReason body) {
        var user = locked(id);
        if (user.role() != Role.CUSTOMER) {
            throw new ProblemException(
                    UserProblem.ACCOUNT_OF_STAFF, "An administrator must revoke its role first");
        }
        if (user.block() == null) {
            user.blockWith(new AccountBlock(clock.instant(), caller.name(), body.reason().strip()));
            revocations.revoke(user.id(), user.version());
            sessions.endAllBut(null, user.id());
            users.saveAndFlush(user);
            events.publishChange(user);
            SecurityLog.about(user.id()).addKeyValue("by", caller.id()).log("account blocked");
        }
    }

    /// @param id the customer ID
    @Operation(summary = "Unblock a customer", description = "This endpoint is idempotent.")
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/{id}/block")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unblock(Caller caller, @PathVariable UUID id) {
        var user = locked(id);
        if (user.block() != null) {
            user.unblock();
            users.saveAndFlush(user);
            events.publishChange(user);
            SecurityLog.about(user.id()).addKeyValue("by", caller.id()).log("account unblocked");
        }
    }

    private User locked(UUID id) {
        return users.findLockedById(id).orElseThrow(() -> new UserNotFoundException(id));
    }

    /// A request to block an account.
    ///
    /// @param reason why the account is blocked
    record BlockReason(@NotBlank @Size(min = 1, max = 500) String reason) {}
}
