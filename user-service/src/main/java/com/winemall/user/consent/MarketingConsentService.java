package com.winemall.user.consent;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.consent.ConsentEntryRepository.Entry;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.MarketingChoice.Source;
import com.winemall.user.domain.OptedOut;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives and withdraws the consent to marketing that article 50 of Korea's Network Act demands, and
/// keeps its history. notification-service learns of each decision from the user's event, and
/// confirms it by an email.
@Component
@Transactional
public class MarketingConsentService {

    private static final Logger log = LoggerFactory.getLogger(MarketingConsentService.class);

    private final UserRepository users;
    private final UserEventPublisher events;
    private final ConsentEntryRepository entries;
    private final IdGenerator ids;
    private final Clock clock;
    private final ApplicationEventPublisher listeners;

    MarketingConsentService(
            UserRepository users,
            UserEventPublisher events,
            ConsentEntryRepository entries,
            IdGenerator ids,
            Clock clock,
            ApplicationEventPublisher listeners) {
        this.users = users;
        this.events = events;
        this.entries = entries;
        this.ids = ids;
        this.clock = clock;
        this.listeners = listeners;
    }

    /// Stores nothing if the user already has what is requested. A first opt-out is stored all the
    /// same, so that no file can bring an older consent. A box that is left empty at the sign-up is
    /// no opt-out.
    ///
    /// @param user the user, which must be locked or new
    /// @throws ProblemException `UNDER_AGE` if a minor agrees
    public void decide(User user, boolean agreed, Source source) {
        if (agreed && user.isKnownMinor()) {
            throw new ProblemException(
                    UserProblem.UNDER_AGE, "Pass the age check before you agree to marketing");
        }
        boolean isOptOut = !agreed && source != Source.SIGN_UP;
        if (user.agreesToMarketing() != agreed || (isOptOut && user.marketing() == null)) {
            store(user, agreed, source);
        } else if (isOptOut) {
            listeners.publishEvent(OptedOut.of(List.of(user)));
        }
    }

    /// Ends the consent of a user whom the age check has found to be a minor. The user can agree
    /// again only after passing the check.
    public void excludeMinor(CustomerId id) {
        var user = users.findLockedById(id.value()).orElseThrow(AccountDeletedException::new);
        var before = user.marketing();
        if (before == null || before.source() != Source.AGE_CHECK) {
            store(user, false, Source.AGE_CHECK);
        }
    }

    private void store(User user, boolean agreed, Source source) {
        user.decide(new MarketingChoice(agreed, clock.instant(), source));
        users.saveAndFlush(user);
        record(List.of(user));
        events.publishChange(user);
        log.atInfo()
                .addKeyValue("customerId", user.id())
                .addKeyValue("source", source)
                .log(agreed ? "consent to marketing given" : "consent to marketing withdrawn");
    }

    /// Adds the latest decisions of these stored users to the history.
    public void record(List<User> decided) {
        listeners.publishEvent(
                OptedOut.of(decided.stream().filter(it -> !it.agreesToMarketing()).toList()));
        entries.add(
                decided.stream()
                        .map(it ->
                                Entry.of(
                                        ids.next(),
                                        it.id(),
                                        Objects.requireNonNull(it.marketing())))
                        .toList());
    }

    /// Gives an account the decisions of the subscriber whose address it takes. The later decision
    /// applies, and the unsubscribe links in the subscriber's emails then act on the account. The
    /// caller stores and publishes both users.
    public void merge(User subscriber, User account) {
        var decision = subscriber.marketing();
        if (decision == null) {
            return;
        }
        entries.move(subscriber.id(), account.id());
        var own = account.marketing();
        if (!account.isKnownMinor()
                && (own == null || own.decidedAt().isBefore(decision.decidedAt()))) {
            account.decide(decision);
        }
        subscriber.forgetMarketing();
    }

    /// Locks the user on whom an unsubscribe link acts.
    Optional<User> lockByUnsubscribeToken(String token) {
        return users.findLockedByUnsubscribeToken(token)
                .or(() -> entries.heirOf(token).flatMap(users::findLockedById));
    }

    /// Returns a user's decisions, the latest first.
    public List<MarketingChoice> history(CustomerId id) {
        return entries.latestFirst(id).stream().map(Entry::choice).toList();
    }
}
