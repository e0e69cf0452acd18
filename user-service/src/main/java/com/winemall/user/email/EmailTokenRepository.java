package com.winemall.user.email;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.AccountClaimRequested;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.LinkRequest.LoginLinkRequested;
import com.winemall.contracts.user.LinkRequest.PasswordResetRequested;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.OptedOut;
import com.winemall.user.secret.RandomToken;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Tokens for links in emails. Owning the token proves access to the mailbox.
@Component
public class EmailTokenRepository implements RetentionPolicyProvider {

    /// The most tokens for one purpose that a user can have at a time, so that a stranger cannot
    /// flood a mailbox.
    private static final int PER_USER_MAX = 5;

    /// An older token does not count, even if it is still valid.
    private static final Duration COUNTED_FOR = Duration.ofDays(1);

    private final JdbcClient jdbc;
    private final Clock clock;

    public EmailTokenRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Only links that are emailed count. So a user who is rejected has several valid links in the
    /// mailbox, regardless of who requested them.
    ///
    /// @param mailboxQuota a callback that takes the link from the [MailboxQuota], if that applies
    /// @return empty if the user or the mailbox has had too many links
    public Optional<Secret> create(
            CustomerId customerId,
            Purpose purpose,
            String email,
            Requester requester,
            BooleanSupplier mailboxQuota) {
        if (countLocked(customerId, purpose, requester) >= PER_USER_MAX
                || !mailboxQuota.getAsBoolean()) {
            return Optional.empty();
        }
        return Optional.of(insert(customerId, purpose, email, requester, null));
    }

    /// Creates a login link for an address that has no account. The caller checks the
    /// [MailboxQuota].
    Secret createForSignUp(EmailAddress email) {
        return insert(null, Purpose.LOG_IN, email.value(), Requester.VISITOR, null);
    }

    /// Creates a link that subscribes an address. The caller checks the [MailboxQuota].
    Secret createForSubscription(EmailAddress email, @Nullable UUID saleId) {
        return insert(null, Purpose.SUBSCRIBE, email.value(), Requester.VISITOR, saleId);
    }

    private Secret insert(
            @Nullable CustomerId customerId,
            Purpose purpose,
            String email,
            Requester requester,
            @Nullable UUID saleId) {
        var token = RandomToken.next();
        jdbc.sql(
                        """
                        insert into email_token
                            (token_hash, customer_id, purpose, email, expires_at, by_staff, sale_id)
                        values (:hash, :customer, :purpose, :email, :expiresAt, :byStaff, :sale)
                        """)
                .param("sale", saleId)
                .param("hash", Sha256.of(token.value()))
                .param("customer", customerId == null ? null : customerId.value())
                .param("purpose", purpose.name())
                .param("email", email)
                .param("expiresAt", utc(clock.instant().plus(purpose.lifetime)))
                .param("byStaff", requester == Requester.STAFF)
                .update();
        return token;
    }

    /// Locks the user first, so that concurrent requests see each other's tokens.
    private int countLocked(CustomerId customerId, Purpose purpose, Requester requester) {
        jdbc.sql("select id from user_account where id = :customer for no key update")
                .param("customer", customerId.value())
                .query(_ -> {});
        var now = clock.instant();
        return jdbc.sql(
                        """
                        select count(*)
                        from email_token
                        where customer_id = :customer and purpose = :purpose
                          and by_staff = :byStaff and expires_at > :now and expires_at > :recent
                        """)
                .param("customer", customerId.value())
                .param("purpose", purpose.name())
                .param("byStaff", requester == Requester.STAFF)
                .param("now", utc(now))
                .param("recent", utc(now.plus(purpose.lifetime).minus(COUNTED_FOR)))
                .query(Integer.class)
                .single();
    }

    /// Whether staff have sent the user a link that is still valid.
    boolean hasLinkFromStaff(CustomerId customerId, Purpose purpose) {
        return jdbc.sql(
                        """
                        select exists (select from email_token
                                       where customer_id = :customer and purpose = :purpose
                                         and by_staff and expires_at > :now)
                        """)
                .param("customer", customerId.value())
                .param("purpose", purpose.name())
                .param("now", utc(clock.instant()))
                .query(Boolean.class)
                .single();
    }

    /// Finds the link of an account.
    ///
    /// @return empty if the token is unknown, expired or already used
    Optional<EmailToken> find(Secret token, Purpose purpose) {
        return jdbc.sql(
                        """
                        select customer_id, email
                        from email_token
                        where token_hash = :hash and purpose = :purpose and expires_at > :now
                          and customer_id is not null
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("purpose", purpose.name())
                .param("now", utc(clock.instant()))
                .query(EmailToken.class)
                .optional();
    }

    /// Uses up a link from [#createForSignUp]. A rollback restores it.
    ///
    /// @return its address; empty if the token is unknown, expired, already used or an account's
    Optional<EmailAddress> consumeForSignUp(Secret token) {
        return jdbc.sql(
                        """
                        delete from email_token
                        where token_hash = :hash and customer_id is null and purpose = 'LOG_IN'
                          and expires_at > :now
                        returning email
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("now", utc(clock.instant()))
                .query(RecordMapper.column(EmailAddress.class))
                .optional();
    }

    /// Uses up a link from [#createForSubscription], so that it cannot undo a later opt-out.
    ///
    /// @return empty if the token is unknown, expired or already used
    Optional<SubscriptionLink> consumeForSubscription(Secret token) {
        return jdbc.sql(
                        """
                        delete from email_token
                        where token_hash = :hash and purpose = 'SUBSCRIBE' and expires_at > :now
                        returning email, sale_id
                        """)
                .param("hash", Sha256.of(token.value()))
                .param("now", utc(clock.instant()))
                .query(RecordMapper.of(SubscriptionLink.class))
                .optional();
    }

    /// A link that was requested before an opt-out must not undo it. One that is being used is
    /// skipped, because that request may be waiting for the user's lock.
    @EventListener
    void deleteSubscriptionLinks(OptedOut optOut) {
        if (optOut.addresses().isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        delete from email_token
                        where token_hash = any(array(
                            select token_hash from email_token
                            where customer_id is null and purpose = 'SUBSCRIBE'
                              and lower(email collate "C") = any(:keys::text[])
                            for update skip locked))
                        """)
                .param("keys", SqlArrays.texts(optOut.addresses(), EmailAddress::key))
                .update();
    }

    /// Invalidates all links of a user whose address or password has changed, or who has used a
    /// login link.
    public void deleteAll(CustomerId customerId) {
        jdbc.sql("delete from email_token where customer_id = :customer")
                .param("customer", customerId.value())
                .update();
    }

    public void deleteEveryToken() {
        jdbc.sql("delete from email_token").update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("email_token", "expires_at <= :before", Duration.ZERO));
    }

    /// Each has a quota of its own, so that a stranger cannot keep staff from helping a customer.
    public enum Requester {
        VISITOR,
        STAFF
    }

    /// What a link does.
    public enum Purpose {
        CONFIRM_EMAIL(EmailConfirmationRequested.LIFETIME),
        SUBSCRIBE(EmailConfirmationRequested.LIFETIME),
        LOG_IN(LoginLinkRequested.LIFETIME),
        RESET_PASSWORD(PasswordResetRequested.LIFETIME),
        /// Only the database function `recover_administrator` creates these links.
        RECOVER_ADMINISTRATOR(Duration.ofHours(1)),
        CLAIM_ACCOUNT(AccountClaimRequested.LIFETIME);

        private final Duration lifetime;

        Purpose(Duration lifetime) {
            this.lifetime = lifetime;
        }

        Duration lifetime() {
            return lifetime;
        }
    }

    /// @param email the address that the link was sent to
    record EmailToken(UUID customerId, String email) {}

    record SubscriptionLink(String email, @Nullable UUID saleId) {}
}
