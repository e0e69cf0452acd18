package com.winemall.starter.database;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import java.util.Collection;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Erases personal data from the tables that all services have (GDPR right to erasure). Each
/// service that knows customers calls it when an account is deleted.
public class PersonalDataEraser {

    private final JdbcClient jdbc;

    PersonalDataEraser(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Erases the stored responses to these customers, and all stored responses and settled dead
    /// letters that name them, such as the response to a sign-up or to an order that staff placed.
    ///
    /// The idempotency keys stay, so that a retry is rejected instead of running twice. A dead
    /// letter that still waits is needed for its redrive.
    public void erase(Collection<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        with letters as (
                            update dead_letter
                            set payload = null
                            where status <> 'WAITING'
                              and encode(payload, 'escape') like any(:patterns::text[]))
                        update idempotency_key
                        set fingerprint = '', location = null, body = ''
                        where body <> ''
                          and (person = any(:ids::text[]) or body like any(:patterns::text[]))
                        """)
                .param("ids", texts(customers, id -> id))
                .param("patterns", texts(customers, id -> "%" + id + "%"))
                .update();
    }
}
