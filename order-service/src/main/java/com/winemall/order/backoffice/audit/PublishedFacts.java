package com.winemall.order.backoffice.audit;

import com.winemall.audit.AuditFacts;
import com.winemall.tokens.Grade;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Lists the facts that order-service and other services exchange only through events. The
/// cross-service audit compares these `items` with the other side's to find lost events.
@Configuration(proxyBeanMethods = false)
class PublishedFacts {

    /// The emails that the customer must have once money has moved for an order. An email about
    /// something that happened more than 30 days ago would come too late, and is not expected.
    /// `RepublishRules` makes the event for each of these items. `ORDER_CLAIMED` names the account
    /// that gets the emails about a claimed order.
    ///
    /// The last money that was received before a payment is confirmed by `ORDER_PAID`. Entries from
    /// before an order was placed were reported for the order that it reinstates.
    @Bean
    AuditFacts dueEmails() {
        return new AuditFacts(
                "due-emails",
                """
                select id, customer_order.updated_at as since, array(
                           select item from (
                               select 'ORDER_PAID', captured_at
                               where customer_order.status in (
                                   'PREPARING', 'READY', 'COLLECTED', 'SHIPPING', 'DELIVERED')
                               union all
                               select 'ORDER_READY '
                                      || floor(extract(epoch from (pickup ->> 'collectBy')::timestamptz)),
                                      customer_order.updated_at
                               where customer_order.status = 'READY'
                               union all
                               select 'ORDER_CLAIMED ' || customer_order.customer_id, claimed_at
                               where payment.order_id is not null
                               union all
                               select 'ORDER_COLLECTED', received_at
                               where customer_order.status = 'COLLECTED'
                               union all
                               select 'ORDER_SHIPPED ' || (parcels -> 0 ->> 'trackingNumber'), customer_order.updated_at
                               where customer_order.status = 'SHIPPING'
                               union all
                               select 'ORDER_REFUNDED ' || refund.amount || ' '
                                      || row_number() over (partition by refund.amount order by since), since
                               from refund
                               where refund.order_id = customer_order.id and state in ('REFUNDED', 'SETTLED')
                               union all
                               select concat_ws(' ', 'OFFLINE_PAYMENT_RECORDED', what, money.amount,
                                                row_number() over (partition by what, money.amount order by at)), at
                               from (select entry.kind, entry.amount, entry.recorded_at
                                     from money_entry entry
                                     where entry.order_id = customer_order.id
                                       and (entry.kind = 'REPAID' or not exists (
                                           select from (select captured_at
                                                        union all
                                                        select withdrawn_payment.paid_at from withdrawn_payment
                                                        where withdrawn_payment.order_id = customer_order.id) as paid (at)
                                           where paid.at >= entry.recorded_at
                                             and not exists (
                                                 select from money_entry later
                                                 where later.order_id = customer_order.id and later.kind = 'RECEIVED'
                                                   and later.recorded_at > entry.recorded_at
                                                   and later.recorded_at <= paid.at)))
                                     union all
                                     select 'WITHDRAWN', entry.amount, entry.withdrawn_at
                                     from money_entry entry
                                     where entry.order_id = customer_order.id
                                     union all
                                     select 'PAID_TWICE', duplicate_payment.amount, found_at
                                     from duplicate_payment
                                     where duplicate_payment.order_id = customer_order.id and not is_unrefunded)
                                   as money (what, amount, at)
                               where offline_payment is not null and at > placed_at
                                 and money.at > all (select offline_email_start.at from offline_email_start)
                               union all
                               select 'WITHDRAWAL_CONFIRMED ' || floor(extract(epoch from requested_at) * 1000),
                                      requested_at
                               from withdrawal
                               where withdrawal.order_id = customer_order.id) as due (item, at)
                           where at > :now - interval '30 days') as items
                from customer_order left join payment on payment.order_id = customer_order.id
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and (payment.order_id is not null or offline_payment is not null)
                  and customer_order.updated_at > :now - interval '30 days'
                order by id
                limit :limit
                """);
    }

    /// The offers that the customers on the list of each open allocation must have.
    @Bean
    AuditFacts dueOffers() {
        return new AuditFacts(
                "due-offers",
                """
                select offer_id as id, max(changed.at) as since,
                       array(select distinct 'ALLOCATION_OFFERED ' || customer_id
                             from allocation_share join sale item on item.id = allocation_id
                             where item.offer_id = sale.offer_id
                               and item.status = 'OPEN' and item.offered_at is not null
                               and allocation_share.quantity > 0 and not removed and not declined)
                           as items
                from sale
                cross join lateral (
                    select max(at) as at from allocation_log
                    where allocation_id = sale.id and action in ('OPENED', 'LISTED')) as changed
                where offer_id > :after and (:all or offer_id = any(:ids::uuid[]))
                  and status = 'OPEN' and offered_at > :now - interval '30 days'
                group by offer_id
                order by offer_id
                limit :limit
                """);
    }

    /// Whether each order that is or was large makes its customer a VIP. An order is left out while
    /// that depends on a refund that is not finished, or on a chargeback of a part.
    @Bean
    AuditFacts largeOrders() {
        return new AuditFacts(
                "large-orders",
                """
                select id, customer_order.updated_at as since,
                       array[case when bottles >= %1$d and customer_order.status <> 'CANCELLED'
                                   and (payment.amount = 0 or payment.refunded < payment.amount)
                                   and lost = 0
                                  then 'MAKES_VIP ' || customer_id else 'MAKES_NO_VIP' end] as items
                from customer_order
                join payment on payment.order_id = customer_order.id
                cross join lateral (
                    select sum((line ->> 'quantity')::integer * coalesce((line ->> 'packSize')::integer, 1))
                               as bottles
                    from jsonb_array_elements(lines) as line) as kept
                cross join lateral (
                    select coalesce(sum(dispute.amount), 0) as lost from dispute
                    where dispute.order_id = customer_order.id and dispute.status = 'LOST') as charged_back
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and customer_order.status in (
                      'PREPARING', 'READY', 'COLLECTED', 'SHIPPING', 'DELIVERED', 'CANCELLED')
                  and replaces is null
                  and (bottles >= %1$d
                       or exists (select from order_adjustment where order_adjustment.order_id = customer_order.id))
                  and (lost = 0 or lost >= payment.amount)
                  and not exists (select from refund
                                  where refund.order_id = customer_order.id
                                    and state not in ('REFUNDED', 'SETTLED'))
                  and not exists (select from former_customer
                                  where former_customer.customer_id = customer_order.customer_id)
                order by id
                limit :limit
                """
                        .formatted(Grade.VIP_BOTTLES_MIN));
    }

    /// Whether each paid order that has changed within 30 days has left the shop.
    @Bean
    AuditFacts shipments() {
        return new AuditFacts(
                "shipments",
                """
                select id, version, updated_at as since,
                       array[case when status in ('PREPARING', 'READY') then 'IN_SHOP' else 'SENT' end] as items
                from customer_order
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and status in ('PREPARING', 'READY', 'COLLECTED', 'SHIPPING', 'DELIVERED')
                  and updated_at > :now - interval '30 days'
                order by id
                limit :limit
                """);
    }

    @Bean
    AuditFacts knownFormerCustomers() {
        return new AuditFacts(
                "former-customers",
                """
                select customer_id as id, array['DELETION'] as items
                from former_customer
                where customer_id > :after and (:all or customer_id = any(:ids::uuid[]))
                order by customer_id
                limit :limit
                """);
    }

    @Bean
    AuditFacts knownPackSizes() {
        return new AuditFacts(
                "pack-sizes",
                """
                select product_id as id, array['PACK_SIZE ' || bottles] as items
                from pack_size
                where product_id > :after and (:all or product_id = any(:ids::uuid[]))
                order by product_id
                limit :limit
                """);
    }
}
