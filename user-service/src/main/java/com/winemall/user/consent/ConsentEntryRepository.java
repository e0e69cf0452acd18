package com.winemall.user.consent;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.user.domain.MarketingChoice;
import java.time.Instant;
import java.util.List;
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
