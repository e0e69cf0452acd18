package com.winemall.order.backoffice.audit;

import com.winemall.audit.AuditChanges;
import com.winemall.audit.AuditFacts;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class OrderAudit {

    /// The orders that have changed or whose payments have, their sales, the other orders of their
    /// boxes, and all sales that are not over.
    @Bean
    AuditChanges changes() {
        return new AuditChanges(
                """
                select id from customer_order where updated_at >= :since
                union all
                select id from sale
                where offer_id in (select sale_id from customer_order where updated_at >= :since)
                union all
                select id from customer_order
                where box_id = any(array(select box_id from customer_order
                                         where updated_at >= :since and box_id is not null))
                union all
                select order_id from payment where updated_at >= :since
                union all
                select unnest(array[id, offer_id]) from sale where status not in ('KEPT', 'CLOSED')
                """);
    }

    /// Provides the order statuses, which the audit of the whole shop compares with the sagas. A
    /// reopened order that waits for its money is reported as PAYING, because both have committed
    /// stock and no payment.
    @Bean
    AuditFacts orderStatuses() {
        return new AuditFacts(
                "orders",
                """
                select id as order_id, reason, updated_at as since,
                       case when is_reopened and status = 'NOTPAYED' then 'PAYING' else status end as status,
                       (select coalesce(sum((line ->> 'quantity')::integer), 0)
                        from jsonb_array_elements(lines) as line) as units,
                       promo_code is not null and exists (
                           select from jsonb_array_elements(lines) as line
                           where (line ->> 'discount')::bigint > coalesce((line ->> 'goodwill')::bigint, 0)
                                                                 + coalesce((line ->> 'saving')::bigint, 0))
                           as uses_coupon
                from customer_order
                where id > :after and (:all or id = any(:ids::uuid[]))
                order by id
                limit :limit
                """);
    }

    /// Provides the sales, which the audit of the whole shop compares with the stock. KEPT is
    /// reported as SETTLED, because both mean that the sale has ended and still has its units.
    @Bean
    AuditFacts sales() {
        return new AuditFacts(
                "sales",
                """
                select id as sale_id, product_id, quantity, available, requests,
                       case status when 'KEPT' then 'SETTLED' else status end as status
                from sale
                where id > :after and (:all or id = any(:ids::uuid[]))
                order by id
                limit :limit
                """);
    }

    /// Checks that the timeout job keeps up with payment deadlines and with events that must be
    /// resent. Consumer lag can defer a resend.
    @Bean
    Invariant dueOrderIsHandled() {
        return new Invariant(
                AuditRule.DUE_ORDER_IS_HANDLED,
                """
                select id, id || ' is ' || status || ', due at ' || due_at
                from customer_order
                where due_at < :now - :grace::interval
                  and (status in ('NOTPAYED', 'READY')
                       or due_at < :now - :grace::interval - interval '%s')
                """
                        .formatted(ResendWatermark.LAG_MAX));
    }

    /// A change of the delivery cost must not reach the orders that were placed before it. An added
    /// order has the rate of its box, and is checked with that. This checks the rates that have a
    /// highest price.
    @Bean
    Invariant deliveryCostIsKept() {
        return new Invariant(
                AuditRule.DELIVERY_COST_IS_KEPT,
                """
                select id,
                       id || ' pays ' || delivery_cost || ' instead of ' || most
                from customer_order,
                     lateral (select delivery_rate -> 'prices' -> -1 as parcel) largest,
                     lateral (select (parcel ->> 'cost')::bigint as most) price
                where parcel -> 'upTo' is null and delivery_cost > most
                  and coalesce(box_id, id) = id
                  and (:all or id = any(:ids::uuid[]))
                """);
    }

    /// Order, payment and adjustments change in one transaction, so this needs no grace period.
    @Bean
    Invariant paymentMatchesTotal() {
        return new Invariant(
                AuditRule.PAYMENT_MATCHES_TOTAL,
                """
                select customer_order.id,
                       customer_order.id || ' costs ' || customer_order.total || ', paid '
                       || payment.amount || ', refunded ' || payment.refunded || ', retained '
                       || coalesce(adjusted.retained, 0)
                from payment
                join customer_order on customer_order.id = payment.order_id
                left join (
                    select order_id, sum(amount) as amount, sum(retained) as retained
                    from order_adjustment
                    where (:all or order_id = any(:ids::uuid[]))
                    group by order_id) as adjusted on adjusted.order_id = payment.order_id
                where (:all or payment.order_id = any(:ids::uuid[]))
                  and (payment.refunded <> coalesce(adjusted.amount, 0)
                       or payment.status = 'CAPTURED'
                          and payment.amount - payment.refunded
                              <> customer_order.total + coalesce(adjusted.retained, 0))
                """);
    }

    /// No ledger can confirm an offline payment, so it is compared with the entries of staff. Any
    /// difference must be the order's balance, which staff see as a task.
    @Bean
    Invariant recordedMoneyMatchesPayment() {
        return new Invariant(
                AuditRule.RECORDED_MONEY_MATCHES_PAYMENT,
                """
                select checked.id,
                       checked.id || ' has received ' || received || ', paid '
                       || coalesce(payment.amount, 0) || ', set off ' || set_off || ', balance '
                       || money_balance
                from customer_order checked
                left join payment on payment.order_id = checked.id and method <> 'PROVIDER'
                                 and captured_at is not null
                cross join lateral (
                    select coalesce(sum(case kind when 'RECEIVED' then amount else -amount end), 0)
                               as received
                    from money_entry
                    where order_id = checked.id and withdrawn_at is null) as entries
                cross join lateral (
                    select coalesce(sum(amount), 0) as set_off from refund
                    where order_id = checked.id and state = 'SET_OFF') as refunds
                where offline_payment is not null and checked.status not in ('PENDING', 'NOTPAYED', 'PAYING')
                  and received + set_off - coalesce(payment.amount, 0) <> money_balance
                  and (:all or checked.id = any(:ids::uuid[]))
                """);
    }

    /// A withdrawal that is open although its bottles were refunded would refund other bottles.
    @Bean
    Invariant withdrawalWithinOrder() {
        return new Invariant(
                AuditRule.WITHDRAWAL_WITHIN_ORDER,
                """
                select order_id,
                       order_id || ' has ' || kept.units || ' of ' || product_id || ', announced '
                       || announced.units
                from (select order_id, product_id, sum(quantity) as units
                      from withdrawal
                      where status = 'REQUESTED'
                      group by order_id, product_id) as announced
                join customer_order on customer_order.id = order_id
                cross join lateral (
                    select coalesce(sum((line ->> 'quantity')::integer), 0) as units
                    from jsonb_array_elements(lines) as line
                    where line ->> 'productId' = product_id::text
                      and customer_order.status <> 'CANCELLED') as kept
                where kept.units < announced.units
                """);
    }

    /// A deferral that outlives its return would lower the refund of other bottles.
    @Bean
    Invariant deferralHasOpenReturn() {
        return new Invariant(
                AuditRule.DEFERRAL_HAS_OPEN_RETURN,
                """
                select id, id || ' defers ' || (basis ->> 'deferral')
                from customer_order
                where id in (select order_id from withdrawal
                             group by order_id
                             having not bool_or(status = 'REQUESTED'))
                  and basis ->> 'deferral' is not null
                """);
    }

    /// The orders of a box may share its delivery. This rule bounds their sum by the dearest price
    /// of the rate, and [BalanceFactProvider] has the exact amounts.
    @Bean
    Invariant boxPaysOneDelivery() {
        return new Invariant(
                AuditRule.BOX_PAYS_ONE_DELIVERY,
                """
                select box.id, 'the box of ' || box.id
                from customer_order member
                join customer_order box on box.id = member.box_id
                where member.box_id is not null and (:all or member.box_id = any(:ids::uuid[]))
                group by box.id
                having count(distinct member.customer_id) > 1
                    or box.delivery_rate -> 'prices' -> -1 -> 'upTo' is null
                       and sum(case when member.status in ('PREPARING', 'SHIPPING', 'DELIVERED')
                                    then member.delivery_cost else member.kept_for_box end)
                           > (box.delivery_rate -> 'prices' -> -1 ->> 'cost')::bigint
                """);
    }

    /// The saga ends an order in any status. That order can have left if this database had lost its
    /// cancellation.
    @Bean
    Invariant endedOrderHasNotLeft() {
        return new Invariant(
                AuditRule.ENDED_ORDER_HAS_NOT_LEFT,
                """
                select id,
                       id || ' is ' || status || ' and was '
                       || coalesce('sent with ' || carrier, 'handed over')
                from customer_order
                where status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                  and (carrier is not null or received_at is not null)
                  and (:all or id = any(:ids::uuid[]))
                """);
    }

    @Bean
    Invariant adjustmentIsSettled() {
        return new Invariant(
                AuditRule.ADJUSTMENT_IS_SETTLED,
"""
select order_id, order_id || ', adjusted at ' || requested_at || ': no stock reply'
from order_adjustment
where due_at is not null and requested_at < :now - :grace::interval
union all
select order_id, order_id || ', refund of ' || amount || ': ' || coalesce(error, 'not requested')
from refund
where state = 'REQUESTED' and attempt = 1 and since < :now - :grace::interval
""");
    }
}
