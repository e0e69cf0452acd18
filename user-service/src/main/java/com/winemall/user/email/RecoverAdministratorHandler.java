package com.winemall.user.email;

import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.staff.StaffRoleService;
import com.winemall.user.twofactor.TwoFactorService;
import java.util.List;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Break-glass access for a locked-out administrator, who has opened a link from the database
/// function `recover_administrator` (ADR 47).
@Component
@Transactional(propagation = Propagation.MANDATORY)
class RecoverAdministratorHandler {

    private final UserRepository users;
    private final UserEventPublisher events;
    private final TwoFactorService twoFactor;
    private final StaffRoleService staffRoles;
    private final SecurityChangePublisher securityChanges;

    RecoverAdministratorHandler(
            UserRepository users,
            UserEventPublisher events,
            TwoFactorService twoFactor,
            StaffRoleService staffRoles,
            SecurityChangePublisher securityChanges) {
        this.users = users;
        this.events = events;
        this.twoFactor = twoFactor;
        this.staffRoles = staffRoles;
        this.securityChanges = securityChanges;
    }

    /// Removes everything but the password that can keep the user out of the console.
    ///
    /// @param user the locked user, whose password has just been replaced
    void handle(User user) {
        twoFactor.reset(user);
        if (user.block() != null) {
            user.unblock();
            events.publishChange(users.saveAndFlush(user));
        }
        staffRoles.makeAdministrator(user);
        securityChanges.report(
                SecurityChange.ADMINISTRATOR_RECOVERED,
                user.id(),
                List.of(user.email()),
                List.of());
        SecurityLog.about(user.id()).log("administrator recovered");
    }
}
