package com.winemall.notification.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.content.StaffEmail.SecurityNotice;
import com.winemall.notification.content.StaffEmail.WebhookFailing;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.user.AdministratorLookupApi;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.json.JsonMapper;

/// Notifies all administrators of a change or a failure. Only user-service knows who they are, and
/// a transaction must not call it, so a notice waits in a row until a polling job has fetched them.
@Component
public class AdministratorNoticeJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(AdministratorNoticeJob.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final ServiceClientFactory clients;
    private final EmailRepository emails;
    private final TransactionOperations transaction;
    private final JdbcClient jdbc;

    public AdministratorNoticeJob(
            ServiceClientFactory clients,
            EmailRepository emails,
            TransactionOperations transaction,
            JdbcClient jdbc) {
        this.clients = clients;
        this.emails = emails;
        this.transaction = transaction;
        this.jdbc = jdbc;
    }

    /// Stores a notice in the transaction that makes the change known.
    ///
    /// @param about an id that makes the notice unique, together with its change and its time
    /// @param formerAdministrator a former administrator to notify as well
    public void add(Object about, SecurityNotice notice, @Nullable CustomerId formerAdministrator) {
        store(about + "/" + notice.change() + "/" + notice.at(), notice, formerAdministrator);
    }

    /// Stores a notice in the transaction that has noticed the failure.
    public void add(WebhookFailing notice) {
        store(
                notice.webhookId()
                        + "/"
                        + (notice.turnedOff() ? "off/" : "failing/")
                        + notice.since(),
                notice,
                null);
    }

    /// Stores a notice in the transaction that fires or resolves the alert.
    public void add(StaffEmail.Alert notice) {
        var state = notice.resolved() ? "/resolved/" : "/firing/";
        store(notice.alertName() + state + notice.since(), notice, null);
    }

    private void store(String cause, StaffEmail notice, @Nullable CustomerId formerAdministrator) {
        jdbc.sql(
                        """
                        insert into administrator_notice (cause, kind, content, former_administrator)
                        values (:cause, :kind, :content::json, :former::uuid)
                        on conflict do nothing
                        """)
                .param("cause", cause)
                .param("kind", notice.kind().name())
                .param("content", JSON.writeValueAsString(notice))
                .param("former", formerAdministrator == null ? null : formerAdministrator.value())
                .update();
    }

    @Override
    public String jobName() {
        return "administrator-notices";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(2);
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    public String dueCondition() {
        return "exists (select from administrator_notice)";
    }

    @Override
    public int handleDue(int max) {
        writeEmails();
        return 0;
    }

    /// Several instances may do this at once, because a cause has only one email for each
    /// addressee.
    void writeEmails() {
        var waiting =
                jdbc.sql(
                                "select cause, kind, content, former_administrator from administrator_notice")
                        .query(PendingNotice.class)
                        .list();
        if (waiting.isEmpty()) {
            return;
        }
        try {
            var administrators =
                    clients.withServiceKey(AdministratorLookupApi.class, ShopService.USERS)
                            .administrators();
            waiting.forEach(it -> transaction.executeWithoutResult(_ -> write(it, administrators)));
        } catch (RestClientException e) {
            log.atWarn()
                    .addKeyValue("notices", waiting.size())
                    .addKeyValue("reason", e.getMostSpecificCause().getClass().getSimpleName())
                    .log("administrator lookup failed; notices will be retried");
        }
    }

    private void write(PendingNotice waiting, List<CustomerId> administrators) {
        var notice = JSON.readValue(waiting.content(), waiting.kind().contentType());
        var former = Optional.ofNullable(waiting.formerAdministrator()).map(CustomerId::new);
        emails.enqueue(
                Stream.concat(administrators.stream(), former.stream())
                        .distinct()
                        .map(Addressee.Customer::new)
                        .map(to -> new Email(emails.newId(), waiting.cause(), null, to, notice))
                        .toList());
        jdbc.sql("delete from administrator_notice where cause = ?")
                .param(waiting.cause())
                .update();
    }

    private record PendingNotice(
            String cause, EmailKind kind, String content, @Nullable UUID formerAdministrator) {}
}
