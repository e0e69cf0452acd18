package com.winemall.order.sales.allocation;

import com.winemall.starter.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares allocations with their lists, logs and orders. All change in one transaction, so only
/// the timer needs a grace period.
@Configuration(proxyBeanMethods = false)
class AllocationInvariants {

    /// The entries of the log whose orders may have units.
    private static final String DRAWN =
            """
            with drawn as (
                select log.allocation_id, log.customer_id, log.action, log.quantity
                from allocation_log log
                join customer_order on customer_order.id = log.order_id
                where customer_order.status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                   or customer_order.due_at is not null)
            """;

    @Bean
    Invariant allocationsPromiseNoMoreThanTheyHave() {
        return new Invariant(
                "no allocation has promised or sold more units than it has",
                DRAWN
                        + """
                        select id || ' has ' || quantity || ', its list ' || listed
                               || ', given by hand ' || given || ', its orders ' || ordered
                        from allocation
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as listed
                            from allocation_share
                            where allocation_id = allocation.id) as list
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as ordered,
                                   coalesce(sum(quantity) filter (where action = 'GIVEN'), 0)
                                       as given
                            from drawn
                            where allocation_id = allocation.id) as orders
                        where greatest(listed, ordered) > quantity
                           or status in ('SCHEDULED', 'OPEN') and listed + given > quantity
                        """);
    }

    @Bean
    Invariant noCustomerHasMoreThanShareAndWish() {
        return new Invariant(
                "no customer has taken more of an allocation than the share, or got more than the"
                        + " wish",
                DRAWN
                        + """
                        select allocation_id || ': ' || customer_id || ' has ' || action || ' '
                               || sum(drawn.quantity)
                        from drawn
                        left join allocation_share share using (allocation_id, customer_id)
                        where action <> 'GIVEN'
                        group by allocation_id, customer_id, action, share.quantity, share.wished
                        having sum(drawn.quantity)
                               > coalesce(case action when 'TAKEN' then share.quantity
                                                      else share.wished end, 0)
                        """);
    }

    @Bean
    Invariant theLogOfAnAllocationIsComplete() {
        return new Invariant(
                "the log of an allocation has no gaps, and has every order of it",
                """
                select allocation.id || ' counts ' || logged || ' entries, has ' || count(number)
                from allocation
                left join allocation_log on allocation_id = allocation.id
                group by allocation.id
                having count(number) <> logged
                union all
                select customer_order.id || ' of ' || event_id || ' is not in the log'
                from customer_order
                join allocation on allocation.id = event_id
                where not exists (select
                                  from allocation_log
                                  where order_id = customer_order.id
                                    and allocation_id = event_id
                                    and customer_id = customer_order.customer_id)
                """);
    }

    @Bean
    Invariant noAllocationIsForgotten() {
        return new Invariant(
                "every allocation that is due is handled (grace 10 s)",
                """
                select id || ' is ' || status || ', due at ' || coalesce(due_at::text, 'no time')
                from allocation
                where due_at < now() - interval '10 seconds'
                   or due_at is null and status not in ('KEPT', 'CLOSED')
                """);
    }
}
