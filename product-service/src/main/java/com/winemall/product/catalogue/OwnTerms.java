package com.winemall.product.catalogue;

import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of the merchant's terms. Change it through [ChangeTermsHandler].
@Repository
class OwnTerms {

    private final JdbcClient jdbc;

    OwnTerms(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<OwnTerm> all() {
        return jdbc.sql("select id, kind, en, ko, others, under from own_term order by en, id")
                .query((row, _) ->
                        new OwnTerm(
                                row.getObject("id", UUID.class),
                                TermKind.valueOf(row.getString("kind")),
                                row.getString("en"),
                                row.getString("ko"),
                                ProductQueries.strings(row, "others"),
                                row.getString("under")))
                .list();
    }

    /// Makes other changes of the terms wait until the transaction ends. Readers do not wait.
    void lock() {
        jdbc.sql("lock table own_term in exclusive mode").update();
    }

    void save(OwnTerm term) {
        jdbc.sql(
                        """
                        insert into own_term (id, kind, en, ko, others, under)
                        values (:id, :kind, :en, :ko, :others::text[], :under)
                        on conflict (id) do update
                        set en = excluded.en, ko = excluded.ko, others = excluded.others,
                            under = excluded.under
                        """)
                .param("id", term.id())
                .param("kind", term.kind().name())
                .param("en", term.en())
                .param("ko", term.ko())
                .param("others", term.others().toArray(String[]::new))
                .param("under", term.under())
                .update();
    }

    void delete(UUID id) {
        jdbc.sql("delete from own_term where id = :id").param("id", id).update();
    }
}
