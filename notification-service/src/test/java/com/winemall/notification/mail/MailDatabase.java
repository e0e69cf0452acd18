package com.winemall.notification.mail;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CustomerId;
import com.winemall.notification.mail.MailQueryRepository.MailSummary;
import com.winemall.starter.database.migrations.OnlineMigration;
import com.winemall.test.Backends;
import com.winemall.test.TestClock;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// A test database with the classes that use it, without Spring.
public final class MailDatabase {

    private static final MailDatabase SHARED = new MailDatabase();

    public final JdbcClient jdbc;
    public final NamedParameterJdbcTemplate statements;
    public final TransactionTemplate transaction;
    public final MailRepository mails;
    public final UnsentMailRepository unsent;
    public final MailRecipientRepository recipients;
    public final OrderReminderRepository reminders;
    public final MailResendRepository resends;
    public final MailQueryRepository queries;

    private MailDatabase() {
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
        mails = new MailRepository(jdbc, UuidCreator::getTimeOrderedEpoch, TestClock.RUNNING);
        unsent = new UnsentMailRepository(jdbc);
        recipients = new MailRecipientRepository(jdbc, TestClock.RUNNING);
        reminders = new OrderReminderRepository(jdbc, TestClock.RUNNING);
        resends = new MailResendRepository(jdbc, TestClock.RUNNING);
        queries = new MailQueryRepository(jdbc, TestClock.RUNNING);
    }

    /// With empty tables.
    public static MailDatabase empty() {
        SHARED.jdbc
                .sql(
                        "truncate mail_resend, mail, customer, settled_cause, mail_suppression, mail_quota")
                .update();
        SHARED.jdbc.sql("update mail_pace set next_turn = clock_timestamp()").update();
        return SHARED;
    }

    /// Adds a customer with the address `<id>@example.com`.
    public CustomerId customer(String locale) {
        var id = SomeMails.newCustomer();
        jdbc.sql(
                        """
                        insert into customer (id, version, email, name, locale, has_left)
                        values (:id, 1, :email, 'Jane', :locale, false)
                        """)
                .param("id", id.value())
                .param("email", id + "@example.com")
                .param("locale", locale)
                .update();
        return id;
    }

    public void write(List<Mail> wanted) {
        transaction.executeWithoutResult(_ -> mails.write(wanted));
    }

    public MailSummary summary(Mail mail) {
        return queries.find(mail.id()).orElseThrow();
    }

    public long count(MailStatus status) {
        return queries.count(new MailQueryRepository.Filter(null, null, status, null));
    }

    /// Mails that wait for an address that is known.
    public long overlooked() {
        return count("status = 'WAITING_FOR_ADDRESS' and customer_id in (select id from customer)");
    }

    /// @param condition in SQL
    public long count(String condition) {
        return jdbc.sql("select count(*) from mail where " + condition).query(Long.class).single();
    }
}
