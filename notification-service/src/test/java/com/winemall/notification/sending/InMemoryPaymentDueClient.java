package com.winemall.notification.sending;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.PaymentDue;
import com.winemall.starter.clients.api.order.PaymentDueLookupApi.State;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// A stub of order-service. Unless a test sets a response, it confirms the email being sent.
@Component
@Primary
public final class InMemoryPaymentDueClient implements PaymentDueClient {

    public final Map<OrderId, PaymentDue> answers = new ConcurrentHashMap<>();

    private final JdbcClient jdbc;

    InMemoryPaymentDueClient(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public PaymentDue of(OrderId order) {
        var answer = answers.get(order);
        return answer != null ? answer : asEmailed(order);
    }

    private PaymentDue asEmailed(OrderId order) {
        return jdbc.sql(
                        """
                        select content ->> 'paymentDueAt' from email
                        where status = 'SENDING' and content ->> 'orderId' = ?
                          and content ->> 'paymentDueAt' is not null
                        order by id desc
                        limit 1
                        """)
                .param(order.toString())
                .query(String.class)
                .optional()
                .map(it -> new PaymentDue(State.DUE, Instant.parse(it)))
                .orElseGet(() -> new PaymentDue(State.UNDECIDED, null));
    }
}
