package com.winemall.user.restore;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.starter.database.PersonalDataEraser;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Publishes the accounts that Compose's restore has changed or deleted with `keep-accounts.sql`.
/// The other services were restored to their earlier state.
@Component
class RestoredAccountJob implements PollingJob {

    private final UserRepository users;
    private final UserEventPublisher events;
    private final PersonalDataEraser eraser;
    private final JdbcClient jdbc;
    private final Clock clock;

    RestoredAccountJob(
            UserRepository users,
            UserEventPublisher events,
            PersonalDataEraser eraser,
            JdbcClient jdbc,
            Clock clock) {
        this.users = users;
        this.events = events;
        this.eraser = eraser;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "restored-accounts";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return "exists (select from restored_account)";
    }

    @Override
    public int handleDue(int max) {
        var accounts =
                jdbc.sql(
                                """
                                delete from restored_account
                                where customer_id = any(array(
                                    select customer_id from restored_account
                                    limit :max for update skip locked))
                                returning customer_id, version, email, name, locale
                                """)
                        .param("max", max)
                        .query(RecordMapper.of(RestoredAccount.class))
                        .list();
        var changed =
                users.findLockedByIdInOrderById(
                        accounts.stream().map(it -> it.customerId().value()).toList());
        events.publishChanges(changed);
        var existing = changed.stream().map(User::id).collect(Collectors.toSet());
        publishDeletions(
                accounts.stream().filter(it -> !existing.contains(it.customerId())).toList());
        return accounts.size();
    }

    /// The owners were notified of the first deletion, so these ask for no confirmation.
    private void publishDeletions(List<RestoredAccount> deleted) {
        eraser.erase(deleted.stream().map(RestoredAccount::customerId).toList());
        for (var account : deleted) {
            events.publish(
                    new CustomerDeleted(
                            account.customerId(),
                            account.version() + 1,
                            clock.instant(),
                            new Contact(account.email(), account.name(), account.locale()),
                            null));
        }
    }

    record RestoredAccount(
            CustomerId customerId, long version, String email, String name, String locale) {}
}
