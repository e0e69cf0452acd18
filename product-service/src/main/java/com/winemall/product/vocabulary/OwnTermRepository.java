package com.winemall.product.vocabulary;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of the merchant's terms. Change it through [ChangeTermsHandler].
@Repository
class OwnTermRepository {

    private final OwnTermEntryRepository entries;
    private final JdbcClient jdbc;

    OwnTermRepository(OwnTermEntryRepository entries, JdbcClient jdbc) {
        this.entries = entries;
        this.jdbc = jdbc;
    }

    List<OwnTerm> all() {
        return entries.findAll().stream()
                .map(OwnTermEntry::term)
                .sorted(Comparator.comparing(OwnTerm::en).thenComparing(OwnTerm::id))
                .toList();
    }

    /// Makes other changes of the terms wait until the transaction ends. Readers do not wait.
    void lock() {
        jdbc.sql("lock table own_term in exclusive mode").update();
    }

    void save(OwnTerm term) {
        var entry = entries.findOneById(term.id()).orElseGet(() -> new OwnTermEntry(term));
        entry.changeTo(term);
        entries.saveAndFlush(entry);
    }

    void delete(UUID id) {
        entries.findOneById(id).ifPresent(entries::delete);
    }
}
