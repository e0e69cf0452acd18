package com.winemall.order.sales.persistence;

import com.winemall.starter.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares sale events with their entries and orders. All change in one transaction, so these
/// checks need no grace period.
@Configuration(proxyBeanMethods = false)
class EventInvariants {

    @Bean
    Invariant eventsAdmitNoMoreThanTheyHave() {
        return new Invariant(
                "no event has admitted more units than it has, and its counter matches its admissions",
                """
                select pool.pool_id || ' has ' || pool.quantity || ', counts ' || pool.taken
                       || ', its admissions have ' || coalesce(sum(place.quantity), 0)
                from pool
                left join place
                    on place.pool_id = pool.pool_id and place.state in ('ADMITTED', 'SOLD')
                group by pool.pool_id
                having coalesce(sum(place.quantity), 0) > pool.quantity
                    or coalesce(sum(place.quantity), 0) <> pool.taken
                """);
    }

    @Bean
    Invariant poolsHaveTheUnitsOfTheirEvents() {
        return new Invariant(
                "every event admits as many units as it was allotted",
                """
                select id || ' has ' || sale_event.quantity || ', its pool ' || pool.quantity
                from sale_event
                join pool on pool.pool_id = sale_event.id
                where pool.quantity <> sale_event.quantity
                """);
    }

    @Bean
    Invariant callOffsGoOnToTheirEnd() {
        return new Invariant(
                "an event that was called off has no order left to send (grace 60 s)",
                """
                select event_id || ': its next step was due at ' || due_at
                from event_call_off
                where due_at < now() - interval '60 seconds'
                union all
                select event_call_off.event_id || ': ' || order_id || ' is ' || status
                from event_call_off
                join event_order using (event_id)
                join customer_order on customer_order.id = order_id
                where event_call_off.due_at is null
                  and status in ('PENDING', 'NOTPAYED', 'PAYING', 'PREPARING', 'READY')
                """);
    }

    @Bean
    Invariant noCustomerHasMoreOfAnEventThanAllowed() {
        return new Invariant(
                "no customer has two live entries in an event, or more units of it than allowed",
                """
                select place.pool_id || ': ' || place.person || ' has ' || count(*) || ' entries, '
                       || sum(place.quantity) || ' units'
                from place
                join pool on pool.pool_id = place.pool_id
                where place.state in ('WAITING', 'ADMITTED', 'SOLD')
                group by place.pool_id, place.person, pool.per_person
                having count(*) filter (where place.state <> 'SOLD') > 1
                    or sum(place.quantity) > pool.per_person
                """);
    }

    @Bean
    Invariant entriesAreOrders() {
        return new Invariant(
                "every admission to an event has an order, and their statuses match",
                """
                select coalesce(place.reference, customer_order.id) || ' is '
                       || coalesce(customer_order.status, 'no order') || ', its admission '
                       || coalesce(place.state, 'missing')
                from (select reference, state
                      from place
                      where number is not null and state <> 'REFUSED') as place
                full join (select id, status, due_at
                           from customer_order
                           where event_id is not null
                             and event_id not in (select id from allocation)) as customer_order
                    on customer_order.id = place.reference
                where not coalesce(
                          case coalesce(place.state, 'NONE')
                              -- It grants a wish, or was refused when it should.
                              when 'NONE' then customer_order.status in ('STOCK_OUT', 'CANCELLED')
                                  or exists (select from wish where order_id = customer_order.id)
                        when 'ADMITTED' then customer_order.status
                            in ('PENDING', 'NOTPAYED', 'PAYING', 'STOCK_OUT', 'TIMEOUT',
                                'CANCELLED')
                        when 'SOLD' then customer_order.status
                            in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED', 'CANCELLED')
                        when 'RELEASED' then customer_order.status
                            in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                    end,
                    false)
                   or place.state in ('ADMITTED', 'SOLD')
                      and customer_order.status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                      and customer_order.due_at is null
                """);
    }
}
