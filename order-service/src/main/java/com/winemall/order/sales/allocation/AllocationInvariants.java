package com.winemall.order.sales.allocation;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares allocations with their lists, logs and orders. All change in one transaction, so these
/// checks need no grace period.
@Configuration(proxyBeanMethods = false)
class AllocationInvariants {

    /// Selects the entries of the log whose orders may still have units of the allotment.
    private static final String DRAWN =
            """
            with drawn as (
                select log.allocation_id, log.customer_id, log.action,
                       coalesce(units_kept, log.quantity) as quantity
                from allocation_log log
                join sale_order on sale_order.id = log.order_id and sale_id = log.allocation_id
                where has_units and (:all or log.allocation_id = any(:ids::uuid[])))
            """;

    @Bean
    Invariant allocationWithinQuantity() {
        return new Invariant(
                AuditRule.ALLOCATION_WITHIN_QUANTITY,
                DRAWN
                        + """
                        select id, id || ' has ' || quantity || ', its list ' || listed
                               || ', granted manually ' || granted_manually || ', its orders ' || ordered
                        from sale as allocation
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as listed
                            from allocation_share
                            where allocation_id = allocation.id) as list
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as ordered,
                                   coalesce(sum(quantity) filter (where action = 'GRANTED_MANUALLY'), 0)
                                       as granted_manually
                            from drawn
                            where allocation_id = allocation.id) as orders
                        where (:all or id = any(:ids::uuid[]))
                          and (ordered > quantity
                               or status in ('SCHEDULED', 'ALLOTTING') and listed > quantity
                               or status = 'OPEN' and listed + granted_manually > quantity)
                        """);
    }

    @Bean
    Invariant allocationWithinShares() {
        return new Invariant(
                AuditRule.ALLOCATION_WITHIN_SHARES,
                DRAWN
                        + """
                        select allocation_id,
                               allocation_id || ': ' || customer_id || ' has ' || action || ' '
                               || sum(drawn.quantity)
                        from drawn
                        left join allocation_share share using (allocation_id, customer_id)
                        where action <> 'GRANTED_MANUALLY'
                        group by allocation_id, customer_id, action, share.quantity, share.requested
                        having sum(drawn.quantity)
                               > coalesce(case action when 'TAKEN' then share.quantity
                                                      else share.requested end, 0)
                        """);
    }

    @Bean
    Invariant allocationLogIsComplete() {
        return new Invariant(
                AuditRule.ALLOCATION_LOG_IS_COMPLETE,
                """
                select sale_order.id, sale_order.id || ' of ' || sale_id || ' is not in the log'
                from sale_order join sale on sale.id = sale_id
                where kind = 'ALLOCATION'
                  and (:all or sale_order.offer_id = any(:ids::uuid[])
                               or sale_order.id = any(:ids::uuid[]))
                  and not exists (select from allocation_log
                                  where order_id = sale_order.id and allocation_id = sale_id
                                    and customer_id = sale_order.customer_id
                                    and allocation_log.quantity >= sale_order.quantity)
                union all
                select order_id, order_id || ' has no line of ' || allocation_id
                from allocation_log
                where order_id is not null
                  and (:all or allocation_id = any(:ids::uuid[]) or order_id = any(:ids::uuid[]))
                  and not exists (select from sale_order
                                  where sale_order.id = order_id and sale_id = allocation_id)
                """);
    }
}
