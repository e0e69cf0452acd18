package com.winemall.order.sales.persistence;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares sales with their entries and orders. All change in one transaction, so only the polling
/// job needs a grace period.
@Configuration(proxyBeanMethods = false)
class SaleInvariants {

    @Bean
    Invariant admissionsAreCounted() {
        return new Invariant(
                AuditRule.ADMISSIONS_ARE_COUNTED,
                """
                select pool.pool_id,
                       pool.item_id || ' has ' || pool.quantity || ', counts ' || pool.taken
                       || ', its admissions have ' || coalesce(sum(admission.quantity - released_units), 0)
                from pool_item pool
                left join admission
                    on admission.pool_id = pool.pool_id and admission.item = pool.item
                       and admission.state in ('ADMITTED', 'SOLD')
                where (:all or pool.pool_id = any(:ids::uuid[]) or item_id = any(:ids::uuid[]))
                group by pool.item_id
                having coalesce(sum(admission.quantity - released_units), 0) > pool.quantity + pool.overdrawn
                    or coalesce(sum(admission.quantity - released_units), 0) <> pool.taken
                """);
    }

    @Bean
    Invariant releaseMatchesPool() {
        return new Invariant(
                AuditRule.RELEASE_MATCHES_POOL,
                """
                select offer_id, id || ' has ' || sale.quantity || ', its pool ' || pool.quantity
                from sale
                join pool_item pool on pool.item_id = sale.id
                where pool.quantity <> sale.quantity
                """);
    }

    @Bean
    Invariant cancelledSaleHasNoOrder() {
        return new Invariant(
                AuditRule.CANCELLED_SALE_HAS_NO_ORDER,
                """
                select id, id || ': its next step was due at ' || cancellation_due_at from sale
                where cancellation_due_at < :now - :grace::interval
                union all
                select sale.id, sale.id || ': ' || sale_order.id || ' is ' || sale_order.status
                from sale
                cross join lateral (select id from sale_order where sale_id = sale.id
                                    union select order_id from allocation_request where sale_id = sale.id) as own
                join sale_order
                     on sale_order.id = own.id and coalesce(sale_order.sale_id, sale.id) = sale.id
                where cancelled_at is not null and cancellation_due_at is null
                  and sale_order.quantity > 0 and not is_ended and not has_left
                  and (:all or sale.id = any(:ids::uuid[]))
                """);
    }

    @Bean
    Invariant dueSaleIsHandled() {
        return new Invariant(
                AuditRule.DUE_SALE_IS_HANDLED,
                """
                select id,
                       id || ' is ' || status || ', due at ' || coalesce(due_at::text, 'no time')
                from sale
                where due_at < :now - :grace::interval
                   or due_at is null and status not in ('CLOSING', 'KEPT', 'CLOSED')
                """);
    }

    @Bean
    Invariant entriesWithinLimit() {
        return new Invariant(
                AuditRule.ENTRIES_WITHIN_LIMIT,
                """
                select admission.pool_id,
                       admission.pool_id || ': ' || admission.person || ' has ' || count(*) || ' entries, '
                       || sum(admission.quantity) || ' units'
                from admission
                join pool_item pool using (pool_id, item)
                where admission.state in ('WAITLISTED', 'ADMITTED', 'SOLD')
                  and (:all or admission.pool_id = any(:ids::uuid[]) or item_id = any(:ids::uuid[]))
                group by admission.pool_id, admission.item, admission.person, pool.per_person
                having count(*) filter (where admission.state <> 'SOLD') > 1
                    or sum(admission.quantity) > pool.per_person
                """);
    }

    @Bean
    Invariant admissionMatchesOrder() {
        return new Invariant(
                AuditRule.ADMISSION_MATCHES_ORDER,
                """
                select coalesce(admission.reference, ordered.id),
                       coalesce(admission.reference, ordered.id) || ' is '
                       || coalesce(ordered.status, 'no order') || ', its admission '
                       || coalesce(admission.state, 'missing')
                from (select reference, item_id, admission.state
                      from admission join pool_item using (pool_id, item)
                      where number is not null and admission.state <> 'REJECTED'
                        and (:all or pool_id = any(:ids::uuid[])
                                  or reference = any(:ids::uuid[]))) as admission
                full join (select id, status, is_unpaid, is_ended, is_cancelled, has_units, sale_id,
                                  is_reopened
                           from sale_order
                           -- A join would let PostgreSQL read the orders of every release.
                           where (select kind from sale where sale.id = sale_order.sale_id) = 'RELEASE'
                             and (:all or offer_id = any(:ids::uuid[])
                                       or id = any(:ids::uuid[]))) as ordered
                    on ordered.id = admission.reference and ordered.sale_id = admission.item_id
                where not coalesce(
                          case coalesce(admission.state, 'NONE')
                              -- It grants an allocation request, or was correctly rejected.
                              when 'NONE' then is_ended and ordered.status <> 'TIMEOUT'
                                  or exists (select from allocation_request where order_id = ordered.id)
                              when 'ADMITTED' then is_unpaid and ordered.status <> 'BACKORDERED'
                          or is_ended and has_units
                              when 'SOLD' then not is_unpaid and not is_ended
                            or is_reopened and has_units
                                  or is_cancelled and (has_units or exists (
                                      select from sale_order line
                                      where line.id = ordered.id and line.written_off > 0))
                              when 'RELEASED' then is_ended
                          end, false)
                """);
    }
}
