package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import java.time.Clock;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Changes the unsent emails of customers whose address has become known, or who have deleted their
/// accounts.
@Repository
public class EmailRecipientRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    EmailRecipientRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Makes emails due that waited for these customers' addresses. An email that is locked is left
    /// for [#releaseOverlooked].
    public void release(Set<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update email
                        set status = 'PENDING', due_at = greatest(due_at, :now)
                        where id = any(array(select id
                                             from email
                                             where status = 'WAITING_FOR_ADDRESS'
                                               and customer_id = any(:customers::uuid[])
                                             for no key update skip locked))
                        """)
                .param("now", utc(clock.instant()))
                .param("customers", texts(customers, id -> id))
                .update();
    }

    /// Releases emails that still wait for an address although it is known. That happens when two
    /// concurrent transactions write the email and the customer.
    public int releaseOverlooked() {
        return jdbc.sql(
                        """
                        with overlooked as materialized (
                            select m.id, c.deleted
                            from email m
                            join customer c on c.id = m.customer_id
                            where m.status = 'WAITING_FOR_ADDRESS'
                            for no key update of m skip locked)
                        update email m
                        set status = case when deleted then 'RECIPIENT_DELETED' else 'PENDING' end,
                            due_at = greatest(m.due_at, :now)
                        from overlooked
                        where m.id = overlooked.id
                        """)
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Cancels the unsent emails of customers who deleted their accounts.
    public void drop(Set<CustomerId> customers) {
        if (customers.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update email
                        set status = 'RECIPIENT_DELETED', claim = null, submitted_at = null
                        where (status in ('WAITING_FOR_ADDRESS', 'PENDING', 'IN_DOUBT')
                               or status = 'SENDING' and submitted_at is null)
                          and customer_id = any(:customers::uuid[])
                        """)
                .param("customers", texts(customers, id -> id))
                .update();
    }
}
