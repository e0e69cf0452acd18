package com.winemall.user.restore;

import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.LoadedAtStart;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.user.apikey.ApiKeyRepository;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.email.EmailTokenRepository;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.StaffInvitationRepository;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Ends all sessions and links, and suspends the API keys, when this service's database has lost
/// data. Any of them may have been revoked in the lost period.
@Component
class DataLossJob extends LoadedAtStart implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(DataLossJob.class);

    private static final String UNHANDLED =
            """
            from database_data_loss loss
            where resolved_at is null and not exists (
                select from handled_data_loss where id = loss.id and noticed_at = loss.noticed_at)
            """;

    private final SessionRepository sessions;
    private final EmailTokenRepository links;
    private final StaffInvitationRepository invitations;
    private final ApiKeyRepository keys;
    private final SecurityChangePublisher securityChanges;
    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    DataLossJob(
            SessionRepository sessions,
            EmailTokenRepository links,
            StaffInvitationRepository invitations,
            ApiKeyRepository keys,
            SecurityChangePublisher securityChanges,
            JdbcClient jdbc,
            TransactionOperations transaction) {
        this.sessions = sessions;
        this.links = links;
        this.invitations = invitations;
        this.keys = keys;
        this.securityChanges = securityChanges;
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /// After a restore, no request is served before this has run.
    @Override
    protected void load() {
        transaction.executeWithoutResult(_ -> handleDue(1));
    }

    @Override
    public String jobName() {
        return "data-losses";
    }

    @Override
    public String dueCondition() {
        return "exists (select " + UNHANDLED + ")";
    }

    /// At most one data loss is open. Each instance that notices it moves its time, so the
    /// administrators are notified again only if there are more keys to adopt.
    @Override
    public int handleDue(int max) {
        var loss =
                jdbc.sql(
                                """
                                insert into handled_data_loss (id, noticed_at)
                                select id, noticed_at %s
                                on conflict (id) do update set noticed_at = excluded.noticed_at
                                where handled_data_loss.noticed_at < excluded.noticed_at
                                returning id, xmax = 0 as is_new
                                """
                                        .formatted(UNHANDLED))
                        .query(ClaimedLoss.class)
                        .optional();
        loss.ifPresent(this::endAccess);
        return loss.isPresent() ? 1 : 0;
    }

    private void endAccess(ClaimedLoss loss) {
        // A large shop has millions of logins.
        jdbc.sql("set local statement_timeout = 0").update();
        sessions.endEveryLogin();
        links.deleteEveryToken();
        invitations.deleteAll();
        var suspended = keys.suspendAll();
        if (loss.isNew() || !suspended.isEmpty()) {
            securityChanges.reportWithoutAuthor(
                    SecurityChange.ACCOUNT_DATA_LOST, loss.id(), suspended);
        }
        log.atWarn()
                .addKeyValue("dataLossId", loss.id())
                .addKeyValue("keys", suspended.size())
                .log("all logins ended and API keys suspended after a data loss");
    }

    private record ClaimedLoss(UUID id, boolean isNew) {}
}
