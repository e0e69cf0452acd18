package com.winemall.user.domain;

import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.settings.ServiceKeys;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.secret.LinkTokenCipher;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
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

    UserEventPublisher(
            Outbox outbox,
            UserChangeRepository userChangeRepository,
            ServiceKeys keys,
            IdGenerator ids,
            Clock clock) {
        this.outbox = outbox;
        this.userChangeRepository = userChangeRepository;
        this.links = new LinkTokenCipher(keys);
        this.ids = ids;
        this.clock = clock;
    }

    /// @param changes each made a new version of its user
    public void publish(UserEvent... changes) {
        userChangeRepository.record(Stream.of(changes).map(UserEvent::customerId).toList());
        outbox.add(Stream.of(changes).map(change -> outgoing(change)).toList());
    }

    public void publishChange(User user) {
        publishChanges(List.of(user));
    }

    /// Marks the changes that staff make to other users, so that a new staff endpoint needs no code
    /// for it (ADR 123).
    ///
    /// @param users the users, flushed, so that they have their new versions
    public void publishChanges(List<User> users) {
        var now = clock.instant();
        var staff = Caller.currentStaff().map(Caller::id).orElse(null);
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
                                        user.accountState(),
                                        (staff == null || staff.equals(user.id()))
                                                ? null
                                                : Boolean.TRUE))
                        .toArray(UserEvent[]::new));
    }

    /// Encrypts the token for a [request][#publishRequest].
    public String seal(Secret token) {
        return links.seal(token);
    }

    /// @param request the link request, which does not change the user
    public void publishRequest(LinkRequest request) {
        outbox.add(
                Outgoing.to(Topics.USER_LINKS, request.customerId() + "/" + ids.next(), request));
    }

    private static Outgoing outgoing(UserEvent event) {
        return Outgoing.to(Topics.USER_EVENTS, event.customerId() + "/" + event.version(), event);
    }
}
