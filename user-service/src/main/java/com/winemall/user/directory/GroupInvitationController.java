package com.winemall.user.directory;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.ClaimAccountHandler;
import com.winemall.user.group.CustomerGroupService;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Invites the imported customers of a group to claim their accounts.
@RestController
class GroupInvitationController {

    private static final int USERS_PER_TRANSACTION = 100;

    private final CustomerGroupService groups;
    private final UserRepository users;
    private final ClaimAccountHandler claimAccount;
    private final TransactionOperations transaction;

    GroupInvitationController(
            CustomerGroupService groups,
            UserRepository users,
            ClaimAccountHandler claimAccount,
            TransactionOperations transaction) {
        this.groups = groups;
        this.users = users;
        this.claimAccount = claimAccount;
        this.transaction = transaction;
    }

    /// A request that is interrupted can be retried, because a customer with a valid invitation
    /// gets no second one.
    ///
    /// @param id the customer group ID
    /// @param includeOptedOut whether to also invite customers who opted out of marketing
    @Operation(
            summary = "Send account invitations to a group",
            description =
                    """
                    Emails a claim link to the group's unclaimed, unblocked accounts. Skips accounts
                    with a valid staff invitation (`invitedBefore`) and, by default, those that
                    opted out of marketing (`optedOut`).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/api/customer-groups/{id}/claim-links")
    GroupInvitations inviteGroup(
            @PathVariable UUID id, @RequestParam(defaultValue = "false") boolean includeOptedOut) {
        var group = new CustomerGroupId(id);
        if (!groups.exists(group)) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "No group has the id " + id);
        }
        var ids = groups.membersOf(group).stream().map(CustomerGroupService.GroupMember::id);
        List<Outcome> outcomes = new ArrayList<>();
        for (var batch : ids.gather(Gatherers.windowFixed(USERS_PER_TRANSACTION)).toList()) {
            transaction.executeWithoutResult(_ -> {
                for (var user : users.findLockedByIdInOrderById(batch)) {
                    if (user.isUnclaimed() && user.block() == null) {
                        outcomes.add(invite(user, includeOptedOut));
                    }
                }
            });
        }
        return new GroupInvitations(
                Collections.frequency(outcomes, Outcome.INVITED),
                Collections.frequency(outcomes, Outcome.INVITED_BEFORE),
                Collections.frequency(outcomes, Outcome.OPTED_OUT));
    }

    private Outcome invite(User user, boolean includeOptedOut) {
        if (!includeOptedOut && user.marketing() != null && !user.agreesToMarketing()) {
            return Outcome.OPTED_OUT;
        }
        return claimAccount.inviteWithGroup(user) ? Outcome.INVITED : Outcome.INVITED_BEFORE;
    }

    private enum Outcome {
        INVITED,
        INVITED_BEFORE,
        OPTED_OUT
    }

    /// The result of inviting a group's unclaimed, unblocked accounts.
    ///
    /// @param invited the number of accounts invited
    /// @param invitedBefore the number skipped because an earlier invitation is still valid
    /// @param optedOut the number skipped because they opted out of marketing
    record GroupInvitations(int invited, int invitedBefore, int optedOut) {}
}
