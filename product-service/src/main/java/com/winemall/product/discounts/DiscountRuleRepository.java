package com.winemall.product.discounts;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class DiscountRuleRepository {

    private static final SqlTable<DiscountRuleView> TABLE =
            SqlTable.of("discount_rule", "id", DiscountRuleView.class);
    private static final String NEWEST_FIRST = " order by created_at desc, id desc";

    private final JdbcClient jdbc;

    DiscountRuleRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(DiscountRuleView rule, Instant now) {
        TABLE.derive("created_at", "timestamptz", _ -> now).insert(jdbc, List.of(rule));
    }

    /// Returns whether the rule exists.
    boolean replace(DiscountRuleView rule) {
        return TABLE.update(jdbc, List.of(rule)) > 0;
    }

    /// Returns whether the rule existed.
    boolean delete(UUID id) {
        return jdbc.sql("delete from discount_rule where id = :id").param("id", id).update() > 0;
    }

    Optional<DiscountRuleView> find(UUID id) {
        return jdbc.sql(TABLE.select() + "where id = :id").param("id", id).query(TABLE).optional();
    }

    /// Includes the rules that have yet to start.
    List<DiscountRuleView> notEnded(Instant now) {
        return jdbc.sql(
                        TABLE.select()
                                + "where valid_until is null or valid_until > :now"
                                + NEWEST_FIRST)
                .param("now", utc(now))
                .query(TABLE)
                .list();
    }

    PageOf<DiscountRuleView> page(Paging paging) {
        var rules =
                jdbc.sql(TABLE.select() + NEWEST_FIRST + " limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(TABLE)
                        .list();
        return PageOf.of(
                rules,
                paging,
                () -> jdbc.sql(paging.countQuery("from discount_rule")).query(Long.class).single());
    }
}
