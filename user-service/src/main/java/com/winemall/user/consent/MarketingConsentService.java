package com.winemall.user.consent;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.member.AccountDeletedException;
import com.winemall.user.member.MarketingChoice;
import com.winemall.user.member.MarketingChoice.Source;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives and withdraws the consent to marketing that article 50 of Korea's Network Act demands,
/// and keeps its history. notification-service learns of each decision from the member's event, and
/// confirms it by a mail.
@Component
@Transactional
public class MarketingConsentService {

    private static final Logger log = LoggerFactory.getLogger(MarketingConsentService.class);

    private final MemberRepository members;
    private final MemberEventPublisher events;
    private final ConsentEntryRepository entries;
    private final IdGenerator ids;
    private final Clock clock;

    MarketingConsentService(
            MemberRepository members,
            MemberEventPublisher events,
            ConsentEntryRepository entries,
            IdGenerator ids,
            Clock clock) {
        this.members = members;
        this.events = events;
        this.entries = entries;
        this.ids = ids;
        this.clock = clock;
    }

    /// Does nothing if the member already has what is asked for. A first refusal is stored all the
    /// same, so that no file can bring an older consent. A box that is left empty at the sign-up is
    /// no refusal.
    ///
    /// @param member the member, which must be locked or new
    /// @throws ProblemException `UNDER_AGE` if a minor agrees
    public void decide(Member member, boolean agreed, Source source) {
        if (agreed && member.isKnownMinor()) {
            throw new ProblemException(
                    UserProblem.UNDER_AGE, "Pass the age check before you agree to marketing");
        }
        boolean isFirstRefusal =
                !agreed && source != Source.SIGN_UP && member.marketing() == null;
        if (member.agreesToMarketing() == agreed && !isFirstRefusal) {
            return;
        }
        store(member, agreed, source);
    }

    /// Ends the consent of a member whom the age check has found to be a minor. The member can
    /// agree again only after passing the check.
    public void excludeMinor(CustomerId id) {
        var member = members.findLockedById(id.value()).orElseThrow(AccountDeletedException::new);
        var before = member.marketing();
        if (before == null || before.source() != Source.AGE_CHECK) {
            store(member, false, Source.AGE_CHECK);
        }
    }

    private void store(Member member, boolean agreed, Source source) {
        member.decide(new MarketingChoice(agreed, clock.instant(), source));
        members.saveAndFlush(member);
        record(List.of(member));
        events.publishChange(member);
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("source", source)
                .log(agreed ? "consent to marketing given" : "consent to marketing withdrawn");
    }

    /// Adds the latest decisions of these stored members to the history.
    public void record(List<Member> decided) {
        entries.saveAllAndFlush(
                decided.stream().map(member -> new ConsentEntry(ids.next(), member)).toList());
    }

    /// Returns a member's decisions, the latest first.
    public List<MarketingChoice> history(CustomerId id) {
        return entries.findByCustomerIdOrderByNumberDesc(id.value()).stream()
                .map(ConsentEntry::choice)
                .toList();
    }
}
