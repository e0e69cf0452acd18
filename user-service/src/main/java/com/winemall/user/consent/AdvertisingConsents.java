package com.winemall.user.consent;

import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEvents;
import com.winemall.user.member.AdvertisingChoice;
import com.winemall.user.member.Members;
import static com.winemall.starter.jdbc.SqlArrays.booleans;
import static com.winemall.starter.jdbc.SqlArrays.texts;
import static java.util.Objects.requireNonNull;

import com.winemall.contracts.CustomerId;
import com.winemall.user.member.AdvertisingChoice.Source;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives and withdraws the consent to advertising that article 50 of Korea's Network Act demands,
/// and keeps its history. notification-service learns of each decision from the member's event, and
/// confirms it by a mail.
@Component
@Transactional
public class AdvertisingConsents {

    private static final Logger log = LoggerFactory.getLogger(AdvertisingConsents.class);

    private final Members members;
    private final MemberEvents events;
    private final JdbcClient jdbc;
    private final Clock clock;

    AdvertisingConsents(Members members, MemberEvents events, JdbcClient jdbc, Clock clock) {
        this.members = members;
        this.events = events;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Does nothing if the member already has what is asked for. A first refusal is stored all the
    /// same, so that no file can bring an older consent. A box that is left empty at the sign-up is
    /// no refusal.
    ///
    /// @param member locked, or new
    public void decide(Member member, boolean agreed, Source source) {
        boolean isFirstRefusal =
                !agreed && source != Source.SIGN_UP && member.advertising() == null;
        if (member.agreesToAdvertising() == agreed && !isFirstRefusal) {
            return;
        }
        member.decide(new AdvertisingChoice(agreed, clock.instant(), source));
        members.saveAndFlush(member);
        record(List.of(member));
        events.publishChange(member);
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("source", source)
                .log(agreed ? "consent to advertising given" : "consent to advertising withdrawn");
    }

    /// Adds the latest decisions of these stored members to the history.
    public void record(List<Member> decided) {
        var choices = decided.stream().map(member -> requireNonNull(member.advertising())).toList();
        jdbc.sql(
                        """
                        insert into advertising_decision (customer_id, agreed, decided_at, source)
                        select customer_id, agreed, decided_at, source
                        from unnest(:ids::uuid[], :agreed::boolean[], :times::timestamptz[],
                                    :sources::text[])
                             as decided (customer_id, agreed, decided_at, source)
                        """)
                .param("ids", texts(decided, Member::id))
                .param("agreed", booleans(choices, AdvertisingChoice::agreed))
                .param("times", texts(choices, AdvertisingChoice::decidedAt))
                .param("sources", texts(choices, AdvertisingChoice::source))
                .update();
    }

    /// Returns a member's decisions, the latest first.
    public List<AdvertisingChoice> history(CustomerId id) {
        return jdbc.sql(
                        """
                        select agreed, decided_at, source from advertising_decision
                        where customer_id = :id order by id desc
                        """)
                .param("id", id.value())
                .query(new SimplePropertyRowMapper<>(AdvertisingChoice.class))
                .list();
    }
}
