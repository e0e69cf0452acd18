package com.winemall.user.consent;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.user.domain.MarketingChoice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The history of consents, to which entries are only added.
@Repository
class ConsentEntryRepository {

    private static final SqlTable<Entry> TABLE =
            SqlTable.of("marketing_decision", "id", Entry.class);

    private final JdbcClient jdbc;

    ConsentEntryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(List<Entry> entries) {
        TABLE.insert(jdbc, entries);
    }

    /// Moves a subscriber's history and unsubscribe token to the account that takes the address.
    void move(CustomerId subscriber, CustomerId account) {
        jdbc.sql(
                        """
                        with moved as (
                            update marketing_decision set customer_id = :account where customer_id = :subscriber)
                        insert into inherited_unsubscribe_token (token, customer_id)
                        select unsubscribe_token, :account from user_account where id = :subscriber
                        """)
                .param("subscriber", subscriber.value())
                .param("account", account.value())
                .update();
    }

    Optional<UUID> heirOf(String unsubscribeToken) {
        return jdbc.sql("select customer_id from inherited_unsubscribe_token where token = ?")
                .param(unsubscribeToken)
                .query(UUID.class)
                .optional();
    }

    /// The database numbers the decisions, because the clocks of instances may differ.
    List<Entry> latestFirst(CustomerId customer) {
        return jdbc.sql(TABLE.select() + "where customer_id = :id order by number desc")
                .param("id", customer.value())
                .query(TABLE)
                .list();
    }

    record Entry(
            UUID id,
            CustomerId customerId,
            boolean agreed,
            Instant decidedAt,
            MarketingChoice.Source source) {

        static Entry of(UUID id, CustomerId customer, MarketingChoice choice) {
            return new Entry(id, customer, choice.agreed(), choice.decidedAt(), choice.source());
        }

        MarketingChoice choice() {
            return new MarketingChoice(agreed, decidedAt, source);
        }
    }
}
