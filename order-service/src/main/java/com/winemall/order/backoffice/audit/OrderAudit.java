package com.winemall.order.backoffice.audit;

import com.winemall.starter.audit.AuditFacts;
import com.winemall.starter.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class OrderAudit {

    /// Provides the order statuses, which the audit of the whole shop compares with the sagas.
    @Bean
    AuditFacts orderStatuses() {
        return new AuditFacts(
                "orders",
                """
                select id, status, reason, updated_at,
                       (select sum((line ->> 'quantity')::integer)
                        from jsonb_array_elements(lines) as line) as units
                from customer_order
                where id > :after
                order by id
                limit :limit
                """);
    }

    /// Provides the sales, which the audit of the whole shop compares with the stock. KEPT is
    /// reported as SETTLED, because both mean that the sale has ended and still has its units.
    @Bean
    AuditFacts saleEvents() {
        return new AuditFacts(
                "sale-events",
                """
                select id as event_id, product_id, quantity, available, requests,
                       case status when 'KEPT' then 'SETTLED' else status end as status
                from sale where id > :after
                order by id
                limit :limit
                """);
    }

    /// Checks that the timer keeps up with payment deadlines and with events that must be repeated.
    @Bean
    Invariant noOrderIsOverdue() {
        return new Invariant(
                "every order that is due is handled (grace 10 s)",
                """
                select id || ' is ' || status || ', due at ' || due_at
                from customer_order
                where due_at < now() - interval '10 seconds'
                """);
    }

    /// Order, payment and reductions change in one transaction, so this needs no grace period.
    @Bean
    Invariant everyWonIsAccountedFor() {
        return new Invariant(
                "what was paid and not refunded is what the order's remaining bottles cost,"
                        + " with their delivery",
                """
                select customer_order.id || ' costs ' || customer_order.total || ', paid '
                       || payment.amount || ', refunded ' || payment.refunded || ', retained '
                       || coalesce(reduced.retained, 0)
                from payment
                join customer_order on customer_order.id = payment.order_id
                left join (
                    select order_id, sum(amount) as amount, sum(retained) as retained
                    from order_reduction
                    group by order_id) as reduced on reduced.order_id = payment.order_id
                where payment.refunded <> coalesce(reduced.amount, 0)
                   or payment.status = 'CAPTURED'
                      and payment.amount - payment.refunded
                          <> customer_order.total + coalesce(reduced.retained, 0)
                """);
    }

    @Bean
    Invariant reductionsAreSettled() {
        return new Invariant(
                "refunds and returned stock are settled (grace 60 s)",
"""
select order_id || ', reduced at ' || requested_at || ': no answer about the stock'
from order_reduction
where due_at is not null and requested_at < now() - interval '60 seconds'
union all
select order_id || ', refund of ' || amount || ': ' || coalesce(error, 'not asked for')
from refund
where state = 'REQUESTED' and attempt = 1 and since < now() - interval '60 seconds'
""");
    }
}
