package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CustomerId;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.test.Backends;
import com.winemall.test.TestClock;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Instant;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// A test database with the classes that use it, without Spring.
public final class EmailDatabase {

    private static final EmailDatabase SHARED = new EmailDatabase();

    public final JdbcClient jdbc;
    public final NamedParameterJdbcTemplate statements;
    public final TransactionTemplate transaction;
    public final EmailRepository emails;
    public final UnsentEmailRepository unsent;
    public final EmailRecipientRepository recipients;
    public final OrderReminderRepository reminders;
    public final EmailResendRepository resends;
    public final EmailQueryRepository queries;

    private EmailDatabase() {
        var config = new HikariConfig();
        config.setJdbcUrl(Backends.get().freshDatabase());
        config.setUsername("postgres");
        config.setPassword("postgres");
        var dataSource = new HikariDataSource(config);
        OnlineMigration.migrate(
                Flyway.configure()
                        .dataSource(dataSource)
                        .locations("classpath:db/starter")
                        .table("starter_history")
                        .load());
        OnlineMigration.migrate(
                Flyway.configure()
                        .dataSource(dataSource)
                        .locations("classpath:db/migration")
                        .baselineOnMigrate(true)
                        .baselineVersion("0")
                        .load());
        jdbc = JdbcClient.create(dataSource);
        transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        statements = new NamedParameterJdbcTemplate(dataSource);
        emails = new EmailRepository(jdbc, UuidCreator::getTimeOrderedEpoch, TestClock.RUNNING);
        unsent = new UnsentEmailRepository(jdbc);
        recipients = new EmailRecipientRepository(jdbc, TestClock.RUNNING);
        reminders = new OrderReminderRepository(jdbc, TestClock.RUNNING);
        resends = new EmailResendRepository(jdbc, TestClock.RUNNING);
        queries = new EmailQueryRepository(jdbc, TestClock.RUNNING);
    }

    /// With empty tables.
    public static EmailDatabase empty() {
        SHARED.jdbc
                .sql(
                        "truncate email_resend, email, customer, settled_cause, email_suppression, email_quota")
                .update();
        SHARED.jdbc.sql("update email_rate_limit set next_slot_at = clock_timestamp()").update();
        return SHARED;
    }

    /// Adds a customer with the address `<id>@example.com`.
    public CustomerId customer(String locale) {
        var id = SomeEmails.newCustomer();
        jdbc.sql(
                        """
                        insert into customer (id, version, email, name, locale, deleted)
                        values (:id, 1, :email, 'Jane', :locale, false)
                        """)
                .param("id", id.value())
                .param("email", id + "@example.com")
                .param("locale", locale)
                .update();
        return id;
    }

    public void write(List<Email> toWrite) {
        transaction.executeWithoutResult(_ -> emails.enqueue(toWrite));
    }

    /// Marks all pending emails as sent.
    public void markSent(Instant at) {
        jdbc.sql(
                        """
                        update email set status = 'SENT', message_id = 'sent', sent_at = :at
                        where status = 'PENDING'
                        """)
                .param("at", utc(at))
                .update();
    }

    public EmailSummary summary(Email email) {
        return queries.find(email.id()).orElseThrow();
    }

    public long count(EmailStatus status) {
        return queries.count(new EmailQueryRepository.Filter(null, null, status, null));
    }

    /// Emails that wait for an address that is known.
    public long overlooked() {
        return count("status = 'WAITING_FOR_ADDRESS' and customer_id in (select id from customer)");
    }

    /// @param condition in SQL
    public long count(String condition) {
        return jdbc.sql("select count(*) from email where " + condition).query(Long.class).single();
    }
}
