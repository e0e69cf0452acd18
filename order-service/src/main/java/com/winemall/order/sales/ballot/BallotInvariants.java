package com.winemall.order.sales.ballot;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares ballots with their entries, lots and orders.
@Configuration(proxyBeanMethods = false)
class BallotInvariants {

    @Bean
    Invariant ballotWithinLimits() {
        return new Invariant(
                AuditRule.BALLOT_WITHIN_LIMITS,
                """
                with win as (
                    select offer_id, sale_id, customer_id, %s as ordered from ballot_lot lot
                    where granted > 0 and (:all or offer_id = any(:ids::uuid[])))
                select win.offer_id, sale.id || ' has ' || quantity || ', its orders ' || sum(ordered)
                from win join sale on sale.id = win.sale_id
                group by win.offer_id, sale.id
                having sum(ordered) > quantity
                union all
                select sale.id, sale.id || ': ' || customer_id || ' has won ' || count(*) || ' wines'
                from win join sale on sale.id = win.offer_id
                group by sale.id, customer_id
                having count(*) > (ballot_terms ->> 'winsMax')::integer
                union all
                select offer_id, offer_id || ': ' || customer_id || ' has won without a valid entry'
                from win
                where not exists (select from ballot_entry entry
                                  where entry.offer_id = win.offer_id and entry.customer_id = win.customer_id
                                    and not withdrawn and excluded_by is null)
                """
                        .formatted(JdbcBallotRecordRepository.UNITS_ORDERED));
    }

    @Bean
    Invariant ballotOrderHasLot() {
        return new Invariant(
                AuditRule.BALLOT_ORDER_HAS_LOT,
                """
                select ordered.id, ordered.id || ' has ' || ordered.quantity || ' of ' || sale.id || ' without a lot for them'
                from sale join sale_order ordered on ordered.sale_id = sale.id
                where kind = 'BALLOT' and not is_ended
                  and (:all or ordered.offer_id = any(:ids::uuid[]) or ordered.id = any(:ids::uuid[]))
                  and not exists (select from ballot_lot lot
                                  where lot.offer_id = sale.offer_id and lot.customer_id = ordered.customer_id
                                    and lot.sale_id = sale.id and order_id = ordered.id
                                    and granted >= ordered.quantity)
                """);
    }

    /// It reads the published lines themselves, as a verifier does. An order whose units are being
    /// released is not published yet, and other rules find it if they never arrive. A lapse or an
    /// unmarked payment must not follow staff involvement (ADR 92).
    @Bean
    Invariant ballotOutcomesMatchOrders() {
        return new Invariant(
                AuditRule.BALLOT_OUTCOMES_MATCH_ORDERS,
                """
                with checked as (
                    select offer_id from ballot
                    where outcomes is not null and (:all or offer_id = any(:ids::uuid[]))),
                published as (
                    select offer_id, (line ->> 'productId')::uuid as product_id,
                           (line ->> 'place')::integer as place,
                           sum((line ->> 'units')::integer
                               * case when line ->> 'event' = 'PASSED_ON' then 1
                                      when line ->> 'event' in ('ORDERED', 'PAID') then 0
                                      else -1 end) as moved,
                           bool_or(line ->> 'event' = 'ORDERED') as is_ordered,
                           bool_or(line ->> 'event' = 'PAID') as is_paid,
                           max((line ->> 'at')::timestamptz) filter (
                               where line ->> 'event' = 'LAPSED'
                                  or line ->> 'event' = 'PAID' and line ->> 'reason' is null) as unmarked_at
                    from (select offer_id, lines::jsonb as line
                          from ballot_file join checked using (offer_id)
                          where file = 'OUTCOMES' offset 0) as parsed
                    group by 1, 2, 3)
                select lot.offer_id,
                       ordered.id || ' is ' || ordered.status || ' with ' || held || ' of '
                           || lot.sale_id || ', but the outcomes of place ' || lot.place
                           || case when staff_involved_at < unmarked_at then ' do not say that staff were involved'
                                   else ' say otherwise' end
                from checked join ballot_lot lot using (offer_id)
                join sale on sale.id = lot.sale_id
                join won_order ordered on ordered.id = lot.order_id and ordered.sale_id = lot.sale_id
                left join published on (published.offer_id, published.product_id, published.place)
                                     = (lot.offer_id, sale.product_id, lot.place)
                where granted > 0 and ordered.updated_at < :now - :grace::interval
                  and %s = held + ordered.written_off
                  and (is_ordered is not true or won + moved <> held or staff_involved_at < unmarked_at
                       or held > 0 and published.is_paid <> ordered.is_paid
                          and not (published.is_paid and is_reopened))
                """
                        .formatted(JdbcBallotRecordRepository.UNITS_ORDERED));
    }

    @Bean
    Invariant dueBallotIsHandled() {
        return new Invariant(
                AuditRule.DUE_BALLOT_IS_HANDLED,
                """
                select sale.id, sale.id || ' is ' || step || ', and its next step is overdue'
                from ballot join sale on sale.id = ballot.offer_id
                where step <> 'DONE' and deleted_at is null
                  and coalesce(ballot.due_at, (ballot_terms ->> 'listClosesAt')::timestamptz)
                      < :now - :grace::interval
                """);
    }
}
