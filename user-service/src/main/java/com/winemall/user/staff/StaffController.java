package com.winemall.user.staff;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StepUpRequired;
import com.winemall.tokens.Role;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.MailAddress;
import com.winemall.user.password.Passwords;
import com.winemall.user.secret.RandomToken;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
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

    private static final String STAFF =
            """
            from member
            left join staff_invitation invitation
                on invitation.customer_id = member.id and invitation.expires_at > :now
            where (member.role <> 'CUSTOMER' or invitation.customer_id is not null)
            """;

    private final StaffRoles roles;
    private final Passwords passwords;
    private final JdbcClient jdbc;
    private final Clock clock;

    StaffController(StaffRoles roles, Passwords passwords, JdbcClient jdbc, Clock clock) {
        this.roles = roles;
        this.passwords = passwords;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// In the order in which their accounts were created.
    @Operation(
            summary = "List staff",
            description = "Returns both `INVITED` and `ACTIVE` staff members.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<StaffMember> staff(@Valid Paging paging) {
        var now = utc(clock.instant());
        var content =
                jdbc.sql(
                                """
                                select member.id, member.email, member.name,
                                       coalesce(invitation.role, member.role) as role,
                                       case when invitation.role is null
                                           then 'ACTIVE' else 'INVITED' end as status,
                                       (select true
                                        from second_factor
                                        where customer_id = member.id and confirmed) as second_factor
                                """
                                        + STAFF
                                        + """
                                        and (cast(:after as uuid) is null or member.id > :after)
                                        order by member.id
                                        limit :limit offset :offset
                                        """)
                        .param("now", now)
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(new SimplePropertyRowMapper<>(StaffMember.class))
                        .list();
        long total =
                jdbc.sql("select count(*) " + STAFF).param("now", now).query(Long.class).single();
        return PageOf.of(content, paging, total);
    }

    /// Newest first.
    @Operation(summary = "List role changes", description = "Returns role changes, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/changes")
    PageOf<RoleChange> changes(@Valid Paging paging) {
        var content =
                jdbc.sql(
                                """
                                select change.id, change.customer_id as member_id, member.email,
                                       change.old_role as from, change.new_role as to,
                                       change.changed_by, administrator.email as changed_by_email,
                                       change.changed_at as at
                                from role_change change
                                left join member on member.id = change.customer_id
                                left join member administrator
                                    on administrator.id = change.changed_by
                                where cast(:after as uuid) is null or change.id < :after
                                order by change.id desc
                                limit :limit offset :offset
                                """)
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(new SimplePropertyRowMapper<>(RoleChange.class))
                        .list();
        long total = jdbc.sql("select count(*) from role_change").query(Long.class).single();
        return PageOf.of(content, paging, total);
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
        StepUpRequired.check(clock.instant());
        if (body.role() == Role.CUSTOMER) {
            throw ProblemException.invalid("role", "must be CELLAR, SUPPORT, ACCOUNTING or ADMIN");
        }
        // The password is hashed before the transaction, so that no database connection is held
        // meanwhile.
        var unknownPassword = passwords.hash(RandomToken.next());
        var member =
                roles.invite(
                        caller.id(), new EmailAddress(body.email()), body.role(), unknownPassword);
        return new StaffMember(
                member.id().value(),
                member.email(),
                member.name(),
                body.role(),
                member.role() == body.role() ? Status.ACTIVE : Status.INVITED,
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
        StepUpRequired.check(clock.instant());
        if (!roles.remove(new CustomerId(id), caller.id())) {
            throw new ProblemException(
                    CommonProblem.NOT_FOUND, "No member of the staff has the id " + id);
        }
    }

    /// A staff invitation or role change.
    ///
    /// @param email the email address
    /// @param role the role to grant
    record Invitation(@NotNull @MailAddress String email, @NotNull Role role) {}

    /// A request to accept a staff invitation.
    ///
    /// @param token the token from the emailed link
    record Acceptance(@NotNull Secret token) {}

    /// An active or invited staff member.
    ///
    /// @param id the user ID
    /// @param email the email address
    /// @param name the staff member's name
    /// @param role the current or offered role
    /// @param status whether the user is invited or active
    /// @param secondFactor true in the staff list if two-factor authentication is enabled;
    ///   otherwise absent
    record StaffMember(
            UUID id,
            String email,
            String name,
            Role role,
            Status status,
            @Nullable Boolean secondFactor) {}

    enum Status {
        INVITED,
        ACTIVE
    }

    /// An entry in the audit log of role changes.
    ///
    /// @param id the entry ID
    /// @param memberId the ID of the affected user
    /// @param email the user's email address; absent if the account was deleted
    /// @param from the previous role
    /// @param to the new role
    /// @param changedBy the ID of the user who made the change
    /// @param changedByEmail the email address of the user who made the change; absent if the
    ///   account was deleted
    /// @param at when the role changed
    record RoleChange(
            UUID id,
            UUID memberId,
            @Nullable String email,
            Role from,
            Role to,
            UUID changedBy,
            @Nullable String changedByEmail,
            Instant at) {}
}
