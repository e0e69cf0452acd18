package com.winemall.user.domain;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.SecurityChangeMade;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.tokens.Role;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Has notification-service notify all administrators of a change, if the change commits.
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class SecurityChangePublisher {

    private final UserRepository users;
    private final UserEventPublisher events;
    private final Clock clock;

    SecurityChangePublisher(UserRepository users, UserEventPublisher events, Clock clock) {
        this.users = users;
        this.events = events;
        this.clock = clock;
    }

    /// [SecurityChangeMade] describes the parameters.
    public void report(
            SecurityChange change, CustomerId by, List<String> subjects, List<Role> roles) {
        publish(change, by, subjects, roles, null);
    }

    /// Reports a change to a user. An administrator who loses that role is notified, too, because
    /// an intruder would otherwise remove all others first.
    ///
    /// @param user the user before the change
    public void reportAbout(User user, SecurityChange change, CustomerId by, List<Role> roles) {
        publish(
                change,
                by,
                List.of(user.email()),
                roles,
                user.role() == Role.ADMIN ? user.id() : null);
    }

    /// Reports what follows from the departure of an administrator, whose account may be deleted.
    public void reportOfFormer(
            SecurityChange change, CustomerId administrator, String name, List<String> subjects) {
        events.publishRequest(
                new SecurityChangeMade(
                        administrator,
                        0,
                        name,
                        change,
                        subjects,
                        List.of(),
                        null,
                        clock.instant()));
    }

    /// Reports a change that the shop has made by itself.
    ///
    /// @param cause the ID of what has caused it
    public void reportWithoutAuthor(SecurityChange change, UUID cause, List<String> subjects) {
        reportOfFormer(change, new CustomerId(cause), "", subjects);
    }

    private void publish(
            SecurityChange change,
            CustomerId by,
            List<String> subjects,
            List<Role> roles,
            @Nullable CustomerId formerAdministrator) {
        var administrator = users.findOneById(by.value()).orElseThrow(AccountDeletedException::new);
        events.publishRequest(
                new SecurityChangeMade(
                        by,
                        administrator.version(),
                        administrator.name(),
                        change,
                        subjects,
                        roles.stream().map(Role::name).toList(),
                        formerAdministrator,
                        clock.instant()));
    }
}
