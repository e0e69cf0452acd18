package com.winemall.product.discounts;

import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.WineSelection;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

@Repository
class DiscountRuleRepository {

    private static final String RULES =
            "select id, name, percent, minimum_bottles, wines, group_id, valid_from, valid_until from discount_rule ";
    private static final String NEWEST_FIRST = " order by created_at desc, id desc";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;

    DiscountRuleRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(DiscountRuleView rule, Instant now) {
        statement(
                        """
                        insert into discount_rule (id, name, percent, minimum_bottles, wines, group_id, valid_from, valid_until, created_at)
                        values (:id, :name::jsonb, :percent, :minimumBottles, :wines::jsonb, :groupId, :validFrom, :validUntil, :now)
                        """,
                        rule)
                .param("now", utc(now))
                .update();
    }

    /// Returns whether the rule exists.
    boolean replace(DiscountRuleView rule) {
        return statement(
                                """
                                update discount_rule
                                set name = :name::jsonb, percent = :percent, minimum_bottles = :minimumBottles,
                                    wines = :wines::jsonb, group_id = :groupId, valid_from = :validFrom, valid_until = :validUntil
                                where id = :id
                                """,
                                rule)
                        .update()
                > 0;
    }

    /// Returns whether the rule existed.
    boolean delete(UUID id) {
        return jdbc.sql("delete from discount_rule where id = :id").param("id", id).update() > 0;
    }

    Optional<DiscountRuleView> find(UUID id) {
        return jdbc.sql(RULES + "where id = :id")
                .param("id", id)
                .query((row, _) -> rule(row))
                .optional();
    }

    /// Includes the rules that have yet to start.
    List<DiscountRuleView> notEnded(Instant now) {
        return jdbc.sql(RULES + "where valid_until is null or valid_until > :now" + NEWEST_FIRST)
                .param("now", utc(now))
                .query((row, _) -> rule(row))
                .list();
    }

    PageOf<DiscountRuleView> page(Paging paging) {
        var rules =
                jdbc.sql(RULES + NEWEST_FIRST + " limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query((row, _) -> rule(row))
                        .list();
        return PageOf.of(
                rules,
                paging,
                () -> jdbc.sql(paging.countQuery("from discount_rule")).query(Long.class).single());
    }

    private JdbcClient.StatementSpec statement(String sql, DiscountRuleView rule) {
        var group = rule.groupId();
        return jdbc.sql(sql)
                .param("id", rule.id())
                .param("name", JSON.writeValueAsString(rule.name()))
                .param("percent", rule.percent())
                .param("minimumBottles", rule.minimumBottles())
                .param("wines", JSON.writeValueAsString(rule.wines()))
                .param("groupId", group == null ? null : group.value())
                .param("validFrom", utc(rule.validFrom()))
                .param("validUntil", utc(rule.validUntil()));
    }

    private static DiscountRuleView rule(ResultSet row) throws SQLException {
        var group = row.getObject("group_id", UUID.class);
        return new DiscountRuleView(
                row.getObject("id", UUID.class),
                JSON.readValue(row.getString("name"), LocalizedText.class),
                row.getInt("percent"),
                row.getInt("minimum_bottles"),
                JSON.readValue(row.getString("wines"), WineSelection.class),
                group == null ? null : new CustomerGroupId(group),
                instantOrNull(row, "valid_from"),
                instantOrNull(row, "valid_until"));
    }
}
