package com.winemall.user.audit;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.contracts.user.UserEvent.CustomerLeft;
import com.winemall.tokens.Grade;
import com.winemall.user.grade.OrderBottleRepository;
import com.winemall.user.member.MemberChangeRepository;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import java.time.Clock;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Publishes a member again for the services that have missed an event.
@Component
@Transactional
class RepublishMemberHandler {

    private final MemberRepository members;
    private final MemberChangeRepository changes;
    private final OrderBottleRepository orders;
    private final MemberEventPublisher events;
    private final Clock clock;

    RepublishMemberHandler(
            MemberRepository members,
            MemberChangeRepository changes,
            OrderBottleRepository orders,
            MemberEventPublisher events,
            Clock clock) {
        this.members = members;
        this.changes = changes;
        this.orders = orders;
        this.events = events;
        this.clock = clock;
    }

    /// Publishes the member as it is now, or that it has left if there is no such member.
    ///
    /// @param knownVersion the newest version that another service has. It can be newer than the
    ///   member's if this service's database has lost data
    /// @param withGrade whether the event about becoming a VIP is published, too
    void handle(CustomerId id, long knownVersion, boolean withGrade) {
        changes.raiseVersionAbove(id, knownVersion);
        var member = members.findLockedById(id.value()).orElse(null);
        if (member == null) {
            events.publish(new CustomerLeft(id, knownVersion + 1, clock.instant()));
            return;
        }
        events.publishChange(member);
        if (withGrade) {
            orders.withAtLeast(Grade.VIP_BOTTLES_MIN, id.value())
                    .ifPresent(order ->
                            events.publish(
                                    new CustomerBecameVip(
                                            id, member.version(), order, clock.instant())));
        }
    }
}
