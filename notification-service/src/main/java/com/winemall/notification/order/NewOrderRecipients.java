package com.winemall.notification.order;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The addresses of staff that get a mail for each paid order.
@Repository
class NewOrderRecipients {

    private final JdbcClient jdbc;

    NewOrderRecipients(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<String> all() {
        return jdbc.sql("select address from new_order_recipient order by address")
                .query((row, _) -> row.getString("address"))
                .list();
    }

    void replace(List<String> addresses) {
        jdbc.sql(
                        """
                        with wanted as (select lower(unnest(:addresses::text[])) as address),
                             removed as (delete from new_order_recipient
                                         where address not in (select address from wanted))
                        insert into new_order_recipient (address)
                        select address from wanted
                        on conflict do nothing
                        """)
                .param("addresses", addresses.toArray(String[]::new))
                .update();
    }
}
