package com.winemall.user.identity;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.user.member.AccountDeleted;
import com.winemall.user.member.Member;
import com.winemall.user.member.Members;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import com.winemall.user.token.AccessTokenIssuer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Identified people, also those who have left. Of their identity, only a keyed hash is kept.
@Component
class People {

    /// How long a person is remembered after deleting the last account. It is longer than any sale
    /// or campaign.
    private static final Duration REMEMBERED_FOR = Duration.ofDays(365);

    private static final Logger log = LoggerFactory.getLogger(People.class);

    private final JdbcClient jdbc;
    private final Members members;
    private final ServiceSecret secret;
    private final Clock clock;

    People(JdbcClient jdbc, Members members, ServiceSecret secret, Clock clock) {
        this.jdbc = jdbc;
        this.members = members;
        this.secret = secret;
        this.clock = clock;
    }

    /// Records that a member is this person, and an adult.
    @Transactional
    Member identify(CustomerId id, String person) {
        var member = members.findLockedById(id.value()).orElseThrow(AccountDeleted::new);
        if (!member.isIdentified()) {
            var hash = secret.hmac(Purpose.IDENTITIES, person);
            member.identifyAsAdult(hash, changeAccount(hash));
            members.saveAndFlush(member);
            log.atInfo().addKeyValue("customerId", id).log("member identified as an adult");
        }
        return member;
    }

    /// Makes the account about to be identified the person's current one.
    ///
    /// @return the time from which the account can take part in new sales and campaigns, which is
    ///   after all access tokens of the earlier account have expired; null if the person had no
    ///   account before
    private @Nullable Instant changeAccount(byte[] identityHash) {
        boolean isNew =
                jdbc.sql("insert into person (identity_hash) values (:hash) on conflict do nothing")
                                .param("hash", identityHash)
                                .update()
                        == 1;
        if (isNew) {
            return null;
        }
        // This also locks the row, because another account of this person may be identified at the
        // same time.
        jdbc.sql("update person set left_at = null where identity_hash = :hash")
                .param("hash", identityHash)
                .update();
        var change = clock.instant().plus(AccessTokenIssuer.LIFETIME);
        jdbc.sql(
                        """
                        update member
                        set period_until = :change, version = version + 1
                        where identity_hash = :hash and period_until is null
                        """)
                .param("hash", identityHash)
                .param("change", utc(change))
                .update();
        return change;
    }

    @Scheduled(fixedDelayString = "10m", initialDelayString = "1m")
    @Transactional
    void forgetThoseWhoLeft() {
        var now = clock.instant();
        jdbc.sql(
                        """
                        update person
                        set left_at = :now
                        where left_at is null
                          and not exists (select 1
                                          from member
                                          where member.identity_hash = person.identity_hash)
                        """)
                .param("now", utc(now))
                .update();
        jdbc.sql("delete from person where left_at <= :before")
                .param("before", utc(now.minus(REMEMBERED_FOR)))
                .update();
    }
}
