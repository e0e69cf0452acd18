package com.winemall.user.login;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.LeasedJob;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.oidc.OidcProviderRegistry;
import com.winemall.user.oidc.UnlinkClient.Result;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Ends at their providers the links that users have deleted, alone or with their accounts. The
/// requests are made in the background, so that a user can delete the account while a provider is
/// down.
///
/// If a provider issued no refresh token, or it has expired, only the user can revoke the link, on
/// the provider's pages.
@Component
class UnlinkJob extends LeasedJob<UnlinkJob.Unlink> {

    private static final Logger log = LoggerFactory.getLogger(UnlinkJob.class);
    private static final int REQUESTS_MAX = 4;
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration RETRY_MAX = Duration.ofHours(6);

    /// A request that fails for longer than this needs an operator, and is logged as an error.
    private static final Duration OUTAGE_MAX = Duration.ofDays(1);

    private final OidcProviderRegistry providers;
    private final JdbcClient jdbc;
    private final Clock clock;

    UnlinkJob(OidcProviderRegistry providers, JdbcClient jdbc, Clock clock) {
        super("provider-unlinks", REQUESTS_MAX, LEASE, clock);
        this.providers = providers;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from provider_unlink) <= :now";
    }

    @Override
    protected List<Unlink> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        with due as materialized (
                            select issuer, subject from provider_unlink where due_at <= :now
                            order by due_at limit :max for update skip locked)
                        update provider_unlink set due_at = :until
                        where (issuer, subject) in (select issuer, subject from due)
                        returning issuer, subject, provider, sealed_token, requested_at
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.of(Unlink.class))
                .list();
    }

    @Override
    protected void call(Unlink link) {
        switch (unlinkAtProvider(link)) {
            case Result.Ended _ -> {
                delete(link);
                log.atInfo().addKeyValue("provider", link.provider()).log("link ended at provider");
            }
            case Result.NotPossible(var reason) -> {
                delete(link);
                log.atWarn()
                        .addKeyValue("provider", link.provider())
                        .addKeyValue("reason", reason)
                        .log("link cannot be ended at provider");
            }
            case Result.Failed(var reason) -> postpone(link, reason);
        }
    }

    private Result unlinkAtProvider(Unlink link) {
        if (providers.all().stream()
                .noneMatch(it ->
                        it.id().equals(link.provider()) && it.issuer().equals(link.issuer()))) {
            return new Result.NotPossible("the shop no longer uses this provider");
        }
        try {
            return providers
                    .client(link.provider())
                    .unlinker()
                    .unlink(link.subject(), link.sealedToken());
        } catch (ProblemException _) {
            return new Result.Failed("the provider's discovery document cannot be read");
        }
    }

    private void delete(Unlink link) {
        jdbc.sql("delete from provider_unlink where issuer = ? and subject = ?")
                .params(link.issuer(), link.subject())
                .update();
    }

    /// The next attempt comes after as much time as the link has waited so far.
    private void postpone(Unlink link, String reason) {
        var now = clock.instant();
        var waited = Duration.between(link.requestedAt(), now);
        long delay = Math.clamp(waited.toSeconds(), LEASE.toSeconds(), RETRY_MAX.toSeconds());
        jdbc.sql("update provider_unlink set due_at = ? where issuer = ? and subject = ?")
                .param(utc(now.plusSeconds(delay)))
                .param(link.issuer())
                .param(link.subject())
                .update();
        log.atLevel(waited.compareTo(OUTAGE_MAX) > 0 ? Level.ERROR : Level.WARN)
                .addKeyValue("provider", link.provider())
                .addKeyValue("reason", reason)
                .log("link not ended at provider; retrying");
    }

    /// The subject identifies a person, so logs name only the provider.
    @Override
    protected Object idOf(Unlink link) {
        return link.provider();
    }

    record Unlink(
            String issuer,
            String subject,
            String provider,
            @Nullable String sealedToken,
            Instant requestedAt) {}
}
