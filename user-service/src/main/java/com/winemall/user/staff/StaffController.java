package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StepUpRequiredException;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.tokens.Role;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.staff.StaffMember.Status;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/staff")
class StaffController {

    private final StaffRoleService roles;
    private final PasswordHasher passwords;
    private final StaffRepository repository;
    private final Clock clock;

    StaffController(
            StaffRoleService roles,
            PasswordHasher passwords,
            StaffRepository repository,
            Clock clock) {
        this.roles = roles;
        this.passwords = passwords;
        this.repository = repository;
        this.clock = clock;
    }

    /// In the order in which their accounts were created.
    @Operation(
            summary = "List staff",
            description = "Returns both `INVITED` and `ACTIVE` staff members.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<StaffMember> list(@Valid Paging paging) {
        return repository.list(paging);
    }

    /// Newest first.
    @Operation(summary = "List role changes", description = "Returns role changes, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/changes")
    PageOf<RoleChange> changes(@Valid Paging paging) {
        return repository.roleChanges(paging);
    }

    @Operation(
            summary = "Invite a staff member or change a role",
            description =
                    """
                    Emails a `/staff-invitation?token=` link, valid for seven days. Existing staff
                    receive the new role immediately. Requires a login within the last five minutes
                    (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "409 EMAIL_TAKEN",
        "409 LAST_ADMINISTRATOR"
    })
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    StaffMember invite(Caller caller, @Valid @RequestBody Invitation body) {
        StepUpRequiredException.check(clock.instant());
        if (body.role() == Role.CUSTOMER) {
            throw ProblemException.invalid("role", "must be CELLAR, SUPPORT, ACCOUNTING or ADMIN");
        }
        // The password is hashed before the transaction, so that no database connection is held
        // meanwhile.
        var unknownPassword = passwords.hash(RandomToken.next());
        var user =
                roles.invite(
                        caller.id(), new EmailAddress(body.email()), body.role(), unknownPassword);
        return new StaffMember(
                user.id().value(),
                user.email(),
                user.name(),
                body.role(),
                user.role() == body.role() ? Status.ACTIVE : Status.INVITED,
                null);
    }

    @Operation(
            summary = "Accept a staff invitation",
            description =
                    """
                    The invited user sends the token from the emailed link. The role takes effect
                    with the next access token.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"400 INVALID_LINK", "403 ACCOUNT_BLOCKED", "409 LAST_ADMINISTRATOR"})
    @PostMapping("/acceptances")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void accept(Caller caller, @Valid @RequestBody Acceptance body) {
        roles.accept(caller.id(), body.token());
    }

    /// @param id the user ID
    @Operation(
            summary = "Remove a staff member",
            description =
                    """
                    The account becomes a customer account. Requires a login within the last five
                    minutes (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "404 NOT_FOUND",
        "409 LAST_ADMINISTRATOR"
    })
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(Caller caller, @PathVariable UUID id) {
        StepUpRequiredException.check(clock.instant());
        if (!roles.remove(new CustomerId(id), caller.id())) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, "No member of the staff has the id " + id);
        }
    }

    /// A staff invitation or role change.
    ///
    /// @param email the email address
    /// @param role the role to grant
    record Invitation(@NotNull @ValidEmailAddress String email, @NotNull Role role) {}

    /// A request to accept a staff invitation.
    ///
    /// @param token the token from the emailed link
    record Acceptance(@NotNull Secret token) {}
}
