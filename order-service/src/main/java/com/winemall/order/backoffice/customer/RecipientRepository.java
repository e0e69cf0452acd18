package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Searches the delivery addresses in orders. The addresses of former customers are kept only for
/// accounting, so the search skips them.
@Repository
class RecipientRepository {

    private static final int FOUND_MAX = 20;
    private static final Pattern PHONE = Pattern.compile("[+() .-]*(\\d[() .-]*){4,}");

    /// Only the last digits are compared, so that 010-1234-5678 matches +82 10 1234 5678.
    private static final int DIGITS_COMPARED = 8;

    private static final String PHONE_DIGITS =
            "translate(fulfilment #>> '{address,phone}', '+() .-/', '')";
    private static final String NAME =
            "replace(lower(fulfilment #>> '{address,recipient}'), ' ', '')";

    private final JdbcClient jdbc;

    RecipientRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns one recipient for each customer who matches, the newest delivery first.
    ///
    /// @param text a part of a name, or at least four digits of a phone number
    List<Recipient> matching(String text) {
        if (PHONE.matcher(text).matches()) {
            var digits = text.replaceAll("\\D", "");
            return having(
                    PHONE_DIGITS, digits.substring(Math.max(0, digits.length() - DIGITS_COMPARED)));
        }
        var name = Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
        return having(NAME, name.replace(" ", ""));
    }

    private List<Recipient> having(String field, String part) {
        return jdbc.sql(
                        """
                        select customer_id,
                               fulfilment #>> '{address,recipient}' as name,
                               fulfilment #>> '{address,phone}' as phone
                        from customer_order
                        where id in (select max(id::text collate "C")::uuid as newest
                                     from customer_order found
                                     where strpos(%s, :part) > 0
                                       and not exists (select
                                                       from former_customer
                                                       where customer_id = found.customer_id)
                                     group by customer_id
                                     order by newest desc
                                     limit :max)
                        order by id desc
                        """
                                .formatted(field))
                .param("part", part)
                .param("max", FOUND_MAX)
                .query(new SimplePropertyRowMapper<>(Recipient.class))
                .list();
    }

    record Recipient(CustomerId customerId, String name, String phone) {}
}
