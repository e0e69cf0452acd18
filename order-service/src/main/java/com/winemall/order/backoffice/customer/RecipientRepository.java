package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.util.StringUtils;

/// Searches the delivery addresses in orders. The addresses of former customers are kept only for
/// accounting, so the search skips them.
@Repository
class RecipientRepository {

    private static final int FOUND_MAX = 20;
    private static final int DIGITS_MIN = 4;

    /// Only the last digits are compared, so that 010-1234-5678 matches +82 10 1234 5678.
    private static final int DIGITS_COMPARED = 8;

    /// The search text loses the same characters as the stored number, so that every number is
    /// found by its own text. The index `customer_order_recipient` has them, too.
    private static final String SEPARATORS = "+() .-/";

    private static final String PHONE_DIGITS =
            "translate(fulfilment #>> '{address,phone}', '" + SEPARATORS + "', '')";
    private static final String NAME =
            "replace(lower(fulfilment #>> '{address,recipient}'), ' ', '')";

    private static final String NEWEST =
            "select id, customer_id, fulfilment from customer_order order by id desc limit 1000";

    private final JdbcClient jdbc;

    RecipientRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns one recipient for each customer who matches, the newest delivery first.
    ///
    /// @param text a part of a name, or at least four digits of a phone number
    List<Recipient> matching(String text) {
        if (text.codePoints().filter(Character::isDigit).count() >= DIGITS_MIN) {
            var phone = StringUtils.deleteAny(text, SEPARATORS);
            var found =
                    having(
                            PHONE_DIGITS,
                            phone.substring(Math.max(0, phone.length() - DIGITS_COMPARED)));
            if (!found.isEmpty()) {
                return found;
            }
        }
        var name = Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        return having(NAME, name.replace(" ", ""));
    }

    /// A frequent text has enough matches among the newest orders. The index would return them all.
    private List<Recipient> having(String field, String part) {
        var newest = having(field, part, NEWEST);
        return newest.size() == FOUND_MAX || part.isEmpty()
                ? newest
                : having(field, part, candidates(field));
    }

    private List<Recipient> having(String field, String part, String among) {
        return jdbc.sql(
                        """
                        select customer_id,
                               fulfilment #>> '{address,recipient}' as name,
                               fulfilment #>> '{address,phone}' as phone
                        from customer_order
                        where id in (select max(id::text collate "C")::uuid as newest
                                     from (%s) as found
                                     where strpos(%s, :part) > 0
                                       and not exists (select
                                                       from former_customer
                                                       where customer_id = found.customer_id)
                                     group by customer_id
                                     order by newest desc
                                     limit :max)
                        order by id desc
                        """
                                .formatted(among, field))
                .param("part", part)
                .param("max", FOUND_MAX)
                .query(RecordMapper.of(Recipient.class))
                .list();
    }

    /// The index `customer_order_recipient` leaves out the orders that are unpaid or being packed.
    private static String candidates(String field) {
        return """
        select id, customer_id, fulfilment from customer_order
        where status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING')
          and suffixes(%s) @@ (select containing(:part))
        union all
        select id, customer_id, fulfilment from customer_order
        where status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING', 'PREPARING')
        """
                .formatted(field);
    }

    record Recipient(CustomerId customerId, String name, String phone) {}
}
