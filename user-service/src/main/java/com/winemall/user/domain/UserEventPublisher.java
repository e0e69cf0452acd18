package com.winemall.user.domain;

import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.contracts.user.UserEvent.GuestEmailCorrected;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.secret.LinkTokenCipher;
import com.winemall.starter.secret.Secret;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Publishes events about users through the outbox, in the current transaction.
@Component
public class UserEventPublisher {

    private final Outbox outbox;
    private final UserChangeRepository userChangeRepository;
    private final LinkTokenCipher links;
    private final IdGenerator ids;
    private final Clock clock;
    private final MailboxHasher mailboxHasher;
    private final StaffInvolvement involvement;

    UserEventPublisher(
            Outbox outbox,
            UserChangeRepository userChangeRepository,
            ServiceKeys keys,
            IdGenerator ids,
            Clock clock,
            MailboxHasher mailboxHasher,
            StaffInvolvement involvement) {
        this.outbox = outbox;
        this.userChangeRepository = userChangeRepository;
        this.links = new LinkTokenCipher(keys);
        this.ids = ids;
        this.clock = clock;
        this.mailboxHasher = mailboxHasher;
        this.involvement = involvement;
    }

    /// @param changes each made a new version of its user
    public void publish(UserEvent... changes) {
        userChangeRepository.record(Stream.of(changes).map(UserEvent::customerId).toList());
        outbox.add(Stream.of(changes).map(change -> outgoing(change)).toList());
        involvement.report(
                Stream.of(changes)
                        .filter(it -> !(it instanceof CustomerRegistered))
                        .map(it -> it.customerId().value())
                        .toList());
    }

    void publishRegistrations(List<User> users) {
        publish(
                users.stream()
                        .map(user ->
                                new CustomerRegistered(
                                        user.id(),
                                        user.version(),
                                        user.email(),
                                        user.name(),
                                        user.locale().code(),
                                        user.createdAt(),
                                        accountState(user)))
                        .toArray(UserEvent[]::new));
    }

    /// @param guest the guest or formerly unconfirmed account, flushed with the new address
    public void publishEmailCorrection(User guest) {
        publishChange(guest);
        outbox.add(
                Outgoing.to(
                        Topics.USER_EVENTS,
                        guest.id() + "/" + guest.version() + "/correction",
                        new GuestEmailCorrected(
                                guest.id(),
                                guest.version(),
                                mailboxHasher.hash(guest),
                                clock.instant())));
    }

    public void publishChange(User user) {
        publishChanges(List.of(user));
    }

    /// @param users the users, flushed, so that they have their new versions
    public void publishChanges(List<User> users) {
        var now = clock.instant();

        publish(
                users.stream()
                        .map(user ->
                                new CustomerChanged(
                                        user.id(),
                                        user.version(),
                                        user.email(),
                                        user.name(),
                                        user.locale().code(),
                                        now,
                                        accountState(user)))
                        .toArray(UserEvent[]::new));
    }

    /// Encrypts the token for a [request][#publishRequest].
    public String seal(Secret token) {
        return links.seal(token);
    }

    /// @param request the link request, which does not change the user
    public void publishRequest(LinkRequest request) {
        involvement.report(List.of(request.customerId().value()));
        outbox.add(
                Outgoing.to(Topics.USER_LINKS, request.customerId() + "/" + ids.next(), request));
    }

    private static Outgoing outgoing(UserEvent event) {
        return Outgoing.to(Topics.USER_EVENTS, event.customerId() + "/" + event.version(), event);
    }

    private AccountState accountState(User user) {
        return new AccountState(
                user.groups(),
                user.isUnclaimed(),
                user.isUnconfirmed(),
                user.marketingDecision(),
                user.isKnownMinor() ? true : null,
                user.block() != null ? mailboxHasher.hash(user) : null,
                user.isGuest() ? true : null);
    }
}
