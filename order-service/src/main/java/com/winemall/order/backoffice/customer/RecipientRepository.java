package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.search.NameSearch;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.util.StringUtils;

/// Searches the delivery addresses and billed companies of orders. Those of former customers are
/// kept only for accounting, so the search skips them.
@Repository
class RecipientRepository {

    private static final int FOUND_MAX = 20;
    private static final int DIGITS_MIN = 4;

    /// Only the last digits are compared, so that 010-1234-5678 matches +82 10 1234 5678.
    private static final int DIGITS_COMPARED = 8;

    /// The search text loses the same characters as the stored number, so that every number is
    /// found by its own text. The index `customer_order_phone` has them, too.
    private static final String SEPARATORS = "+() .-/";

    private static final String PHONE_DIGITS =
            "translate(fulfilment #>> '{address,phone}', '" + SEPARATORS + "', '')";
    private static final String ORDERS = "select id, customer_id, fulfilment from customer_order ";

    private static final String NEWEST = ORDERS + "order by id desc limit 1000";

    /// The index leaves out the orders that are unpaid or being packed.
    private static final String BY_PHONE =
            """
            %1$s where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING')
                   and suffixes(%2$s) @@ (select containing(:digits))
            union all
            %1$s where status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING')
            """
                    .formatted(ORDERS, PHONE_DIGITS);

    /// Includes the orders whose recipients have yet to be copied or folded. The upper bound tells
    /// the planner that few orders have changed.
    private static final String BY_NAME =
            ORDERS
                    + """
                    where id in (select order_id from order_recipient where %1$s
                                 union all
                                 select order_id from billing_address where %1$s
                                 union all
                                 select order_id from order_recipient where search_text is null
                                 union all
                                 select id from customer_order
                                 where change_number > (select change_number from projection_cursor)
                                   and change_number <= (select max(change_number) from customer_order))
                    """;

    private final JdbcClient jdbc;

    RecipientRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns one recipient for each customer who matches, the newest order first.
    ///
    /// @param text parts of a name or a company, or at least four digits of a phone number
    List<Recipient> matching(String text) {
        var byPhone = byPhone(text);
        return byPhone.isEmpty() ? byName(text) : byPhone;
    }

    private List<Recipient> byPhone(String text) {
        if (text.codePoints().filter(Character::isDigit).count() < DIGITS_MIN) {
            return List.of();
        }
        var phone = StringUtils.deleteAny(text, SEPARATORS);
        var digits = phone.substring(Math.max(0, phone.length() - DIGITS_COMPARED));
        return find(
                BY_PHONE, "strpos(" + PHONE_DIGITS + ", :digits) > 0", Map.of("digits", digits));
    }

    private List<Recipient> byName(String text) {
        var search = new NameSearch(text);
        if (search.isEmpty()) {
            return List.of();
        }
        Map<String, Object> parameters = new HashMap<>(search.parameters());
        var literal = Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        parameters.put("literal", literal.replace(" ", ""));
        return find(
                BY_NAME.formatted(search.mayMatch("search_text")),
                hasName(search.matches("names")),
                parameters);
    }

    /// A frequent text has enough matches among the newest orders. The index would return them all.
    private List<Recipient> find(String candidates, String condition, Map<String, ?> parameters) {
        var newest = findAmong(NEWEST, condition, parameters);
        return newest.size() == FOUND_MAX ? newest : findAmong(candidates, condition, parameters);
    }

    private List<Recipient> findAmong(String orders, String condition, Map<String, ?> parameters) {
        return jdbc.sql(
                        """
                        select customer_id,
                               coalesce(fulfilment #>> '{address,recipient}', '') as name,
                               coalesce(fulfilment #>> '{address,phone}', '') as phone,
                               (select address ->> 'company' from billing_address where order_id = id) as company
                        from customer_order
                        where id in (select max(id::text collate "C")::uuid as newest
                                     from (%s offset 0) as found
                                     where (%s)
                                       and not exists (select
                                                       from former_customer
                                                       where customer_id = found.customer_id)
                                     group by customer_id
                                     order by newest desc
                                     limit :max)
                        order by id desc
                        """
                                .formatted(orders, condition))
                .params(parameters)
                .param("max", FOUND_MAX)
                .query(RecordMapper.of(Recipient.class))
                .list();
    }

    record Recipient(CustomerId customerId, String name, String phone, @Nullable String company) {}

    /// Until a recipient is folded, a few seconds after the order, only its own spelling is found.
    private static String hasName(String condition) {
        return """
        strpos(replace(lower(fulfilment #>> '{address,recipient}'), ' ', ''), :literal) > 0
        or exists (select from (select concat_ws(' ',
                       (select search_text from order_recipient where order_id = found.id),
                       (select search_text from billing_address where order_id = found.id)) as names
                   offset 0) as folded where %s)
        """
                .formatted(condition);
    }
}
