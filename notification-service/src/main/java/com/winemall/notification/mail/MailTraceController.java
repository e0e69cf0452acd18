package com.winemall.notification.mail;

import com.winemall.audit.order.MailTraceApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.contracts.CustomerId;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MailTraceController implements MailTraceApi {

    private final JdbcClient jdbc;

    MailTraceController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
        return jdbc.sql(
                        """
                        select customer_id from mail
                        where cause = :id::text and customer_id is not null
                          and kind in ('ORDER_ACCEPTED', 'RESERVATION_SERVED', 'QUEUE_JOINED', 'ORDER_PAID')
                        limit 1
                        """)
                .param("id", id)
                .query((row, _) ->
                        new OrderTrace(
                                new CustomerId(row.getObject("customer_id", UUID.class)),
                                List.of(),
                                null))
                .optional()
                .orElse(OrderTrace.NONE);
    }
}
