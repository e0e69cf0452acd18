package com.winemall.notification.mail;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.audit.OrderTrace;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Tells the repair of a lost order which customer has got mails about it (ADR 69). The gateway has
/// no route to it.
@RestController
class MailTraceController {

    private final JdbcClient jdbc;

    MailTraceController(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @GetMapping("/repairs/mails/{id}")
    OrderTrace trace(@PathVariable UUID id) {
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
