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
            summary = "List the staff",
            description = "The status of a member of staff is `INVITED` or `ACTIVE`.")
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
    @Operation(
            summary = "List who has changed whose role",
            description = "The newest change comes first.")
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
            summary = "Invite a member to the staff, or change a role",
            description =
                    """
                    The member is mailed the link `/staff-invitation?token=`, which is valid for
                    seven days. A member who is already staff gets the new role at once. The call
                    needs a login of the last five minutes.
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
            summary = "Accept an invitation to the staff",
            description =
                    """
                    The invited member sends the token of the mailed link. The role takes effect
                    with the next access token.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"400 INVALID_LINK", "403 ACCOUNT_BLOCKED", "409 LAST_ADMINISTRATOR"})
    @PostMapping("/acceptances")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void accept(Caller caller, @Valid @RequestBody Acceptance body) {
        roles.accept(caller.id(), body.token());
    }

    @Operation(
            summary = "Take a member's role away",
            description =
                    """
                    The account stays, as that of a customer. The call needs a login of the last
                    five minutes.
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

    record Invitation(@NotNull @MailAddress String email, @NotNull Role role) {}

    record Acceptance(@NotNull Secret token) {}

    /// @param role the one the member has, or is invited to
    /// @param secondFactor true in the list if the member has one; else absent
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

    /// @param email null if the member has left
    /// @param changedByEmail null if that administrator has left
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
