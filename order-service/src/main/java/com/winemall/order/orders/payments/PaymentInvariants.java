package com.winemall.order.orders.payments;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares orders with their payments. Both change in one transaction, so these checks need no
/// grace period.
@Configuration(proxyBeanMethods = false)
class PaymentInvariants {

    @Bean
    Invariant paidOrderIsCaptured() {
        return new Invariant(
                AuditRule.PAID_ORDER_IS_CAPTURED,
                """
                select customer_order.id,
                       customer_order.id || ' is ' || customer_order.status || ', its payment '
                       || coalesce(payment.status, 'missing')
                from customer_order
                left join payment on order_id = customer_order.id
                where customer_order.status in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')
                  and payment.status is distinct from 'CAPTURED'
                  and (:all or customer_order.id = any(:ids::uuid[]))
                """);
    }

    @Bean
    Invariant paymentMatchesStatus() {
        return new Invariant(
                AuditRule.PAYMENT_MATCHES_STATUS,
                """
                select order_id, order_id || ' is ' || customer_order.status || ', its payment '
                       || payment.status
                from payment
                join customer_order on customer_order.id = order_id
                where (:all or order_id = any(:ids::uuid[])) and not case payment.status
                    when 'AUTHORIZING' then customer_order.status = 'PAYING'
                    when 'AUTHORIZED'  then customer_order.status = 'PAYING'
                    when 'CAPTURING'   then customer_order.status = 'PAYING'
                    when 'CAPTURED'
                        then customer_order.status
                            in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')
                    when 'FAILED'      then customer_order.status = 'NOTPAYED'
                    else customer_order.status in ('TIMEOUT', 'CANCELLED')
                end
                """);
    }

    @Bean
    Invariant payingOrderHasPayment() {
        return new Invariant(
                AuditRule.PAYING_ORDER_HAS_PAYMENT,
                """
                select customer_order.id, customer_order.id || ', its payment '
                       || coalesce(payment.status, 'missing')
                from customer_order
                left join payment on order_id = customer_order.id
                where customer_order.status = 'PAYING'
                  and (:all or customer_order.id = any(:ids::uuid[]))
                  and coalesce(payment.status, 'missing')
                      not in ('AUTHORIZING', 'AUTHORIZED', 'CAPTURING')
                """);
    }
}
