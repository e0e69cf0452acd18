package com.winemall.user.audit;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.tokens.Grade;
import com.winemall.user.domain.UserChangeRepository;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.grade.OrderBottleRepository;
import java.time.Clock;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Publishes a user again for the services that have missed an event.
@Component
@Transactional
class RepublishUserHandler {

    private final UserRepository users;
    private final UserChangeRepository changes;
    private final OrderBottleRepository orders;
    private final UserEventPublisher events;
    private final Clock clock;

    RepublishUserHandler(
            UserRepository users,
            UserChangeRepository changes,
            OrderBottleRepository orders,
            UserEventPublisher events,
            Clock clock) {
        this.users = users;
        this.changes = changes;
        this.orders = orders;
        this.events = events;
        this.clock = clock;
    }

    /// Publishes the user as it is now, or its deletion if there is no such user.
    ///
    /// @param knownVersion the newest version that another service has. It can be newer than the
    ///   user's if this service's database has lost data
    /// @param withGrade whether the event about becoming a VIP is published, too
    void handle(CustomerId id, long knownVersion, boolean withGrade) {
        changes.raiseVersionAbove(id, knownVersion);
        var user = users.findLockedById(id.value()).orElse(null);
        if (user == null) {
            events.publish(new CustomerDeleted(id, knownVersion + 1, clock.instant()));
            return;
        }
        events.publishChange(user);
        if (withGrade) {
            orders.withAtLeast(Grade.VIP_BOTTLES_MIN, id.value())
                    .ifPresent(order ->
                            events.publish(
                                    new CustomerBecameVip(
                                            id, user.version(), order, clock.instant())));
        }
    }
}
