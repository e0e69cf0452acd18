package com.winemall.user.identity;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.secret.ServiceSecret.Purpose;
import com.winemall.user.token.AccessTokenIssuer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Identified people, including those who have deleted their accounts. Of their identity, only a
/// keyed hash is kept.
@Component
class IdentifiedPersonRepository implements RetentionPolicyProvider {

    /// How long a person is retained after deleting the last account. It is longer than any sale or
    /// campaign.
    private static final Duration RETENTION = Duration.ofDays(365);

    private static final Logger log = LoggerFactory.getLogger(IdentifiedPersonRepository.class);

    private final UserEventPublisher events;
    private final JdbcClient jdbc;
    private final UserRepository users;
    private final ServiceSecret secret;
    private final Clock clock;

    IdentifiedPersonRepository(
            UserEventPublisher events,
            JdbcClient jdbc,
            UserRepository users,
            ServiceSecret secret,
            Clock clock) {
        this.events = events;
        this.jdbc = jdbc;
        this.users = users;
        this.secret = secret;
        this.clock = clock;
    }

    /// Records that a user is this person, and an adult. A guest is only marked as an adult, which
    /// starts or ends no period of the person's accounts.
    ///
    /// @return empty if the account has been deleted
    @Transactional
    Optional<User> identify(CustomerId id, String person, boolean isSimulated) {
        return users.findLockedById(id.value())
                .map(user -> identifyLocked(user, person, isSimulated));
    }

    private User identifyLocked(User user, String person, boolean isSimulated) {
        if (user.isGuest()) {
            user.markAdult(isSimulated);
            users.saveAndFlush(user);
        } else if (!user.isIdentified()) {
            var hash = secret.hmac(Purpose.IDENTITIES, person);
            boolean wasMinor = user.isKnownMinor();
            user.identifyAsAdult(hash, changeAccount(hash), isSimulated);
            users.saveAndFlush(user);
            if (wasMinor) {
                events.publishChange(user);
            }
            log.atInfo().addKeyValue("customerId", user.id()).log("user identified as an adult");
        }
        return user;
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
        jdbc.sql("update person set deleted_at = null where identity_hash = :hash")
                .param("hash", identityHash)
                .update();
        var change = clock.instant().plus(AccessTokenIssuer.LIFETIME);
        jdbc.sql(
                        """
                        update user_account
                        set period_until = :change, version = version + 1
                        where identity_hash = :hash and period_until is null
                        """)
                .param("hash", identityHash)
                .param("change", utc(change))
                .update();
        return change;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(IdentifiedPersonRepository::markDeleted, Duration.ZERO),
                RetentionPolicy.forTable("person", "deleted_at <= :before", RETENTION));
    }

    private static int markDeleted(JdbcClient jdbc, Instant now, int max) {
        return jdbc.sql(
                        """
                        update person
                        set deleted_at = :now
                        where identity_hash = any(array(
                            select identity_hash
                            from person
                            where deleted_at is null
                              and not exists (select from user_account where user_account.identity_hash = person.identity_hash)
                            limit :max
                            for update skip locked))
                        """)
                .param("now", utc(now))
                .param("max", max)
                .update();
    }
}
