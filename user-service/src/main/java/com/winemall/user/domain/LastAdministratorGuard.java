package com.winemall.user.domain;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Makes sure that the shop keeps an administrator.
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class LastAdministratorGuard {

    private final UserRepository users;
    private final JdbcClient jdbc;

    LastAdministratorGuard(UserRepository users, JdbcClient jdbc) {
        this.users = users;
        this.jdbc = jdbc;
    }

    /// Blocks role changes by other transactions until this one ends. Otherwise two administrators
    /// could remove each other at the same time. Call it before locking the user's row.
    public void lock() {
        jdbc.sql("select pg_advisory_xact_lock(hashtext('administrators'))").query(_ -> {});
    }

    /// Also checks that the caller is still an administrator: the access token may be older than
    /// the change of their role.
    ///
    /// @throws ProblemException `FORBIDDEN`
    public void lock(CustomerId administrator) {
        lock();
        if (!users.existsByRoleAndId(Role.ADMIN, administrator.value())) {
            throw new ProblemException(
                    CommonProblem.FORBIDDEN, "You are no longer an administrator");
        }
    }

    /// @throws ProblemException `LAST_ADMINISTRATOR`
    public void requireAnother(User user) {
        if (user.role() == Role.ADMIN
                && !users.existsByRoleAndIdNot(Role.ADMIN, user.id().value())) {
            throw new ProblemException(
                    UserProblem.LAST_ADMINISTRATOR, "Make another user administrator first");
        }
    }
}
