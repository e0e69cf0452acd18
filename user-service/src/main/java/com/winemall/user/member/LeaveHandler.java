package com.winemall.user.member;

import com.winemall.contracts.user.UserEvent.CustomerLeft;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.session.Revocations;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Deletes a member and all their logins. Their orders stay with order-service, under an id that no
/// longer leads to a person.
@Component
@Transactional
class LeaveHandler {

    private static final Logger log = LoggerFactory.getLogger(LeaveHandler.class);

    private final Members members;
    private final PasswordVerifier verifier;
    private final Administrators administrators;
    private final FormerMailboxes mailboxes;
    private final MemberEvents events;
    private final Revocations revocations;
    private final Clock clock;

    LeaveHandler(
            Members members,
            PasswordVerifier verifier,
            Administrators administrators,
            FormerMailboxes mailboxes,
            MemberEvents events,
            Revocations revocations,
            Clock clock) {
        this.members = members;
        this.verifier = verifier;
        this.administrators = administrators;
        this.mailboxes = mailboxes;
        this.events = events;
        this.revocations = revocations;
        this.clock = clock;
    }

    /// @throws ProblemException `LAST_ADMINISTRATOR`
    void handle(VerifiedPassword verified) {
        administrators.lock();
        var member = verifier.lock(verified);
        administrators.requireAnother(member);
        long lastVersion = member.version() + 1;
        if (member.emailConfirmed()) {
            mailboxes.add(new EmailAddress(member.email()));
        }
        revocations.revoke(member.id(), member.version());
        members.delete(member);
        events.publish(new CustomerLeft(member.id(), lastVersion, clock.instant()));
        log.atInfo().addKeyValue("customerId", member.id()).log("member left");
    }
}
