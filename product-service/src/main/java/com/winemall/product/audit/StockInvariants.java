package com.winemall.product.audit;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Compares the stock counters with the ledger and the holds.
@Configuration(proxyBeanMethods = false)
class StockInvariants {

    /// Sums the whole ledger, in an incremental audit only for the products that have an open
    /// finding or differ from their checkpointed total.
    private static final String STOCK_WITH_LEDGER =
            """
            (select product_id, on_hand,
                    (select coalesce(sum(quantity), 0) from stock_movement
                     where product_id = s.product_id) as ledger
             from stock s
             where :all or product_id = any(:ids::uuid[])
                   and (product_id = any(:suspects::uuid[])
                        or on_hand <> (select units from stock_ledger_total where product_id = s.product_id))
             offset 0) books
            """;

    /// The products for which a changed order's hold differs from its movements. The reference of a
    /// sale or a return begins with the order ID.
    private static final String WITH_UNBALANCED_ORDER =
            """
            select product_id
            from stock_hold h
            where order_id = any(:ids::uuid[])
              and case state when 'COMMITTED' then quantity - restocked else written_off end
                  <> (select coalesce(-sum(m.quantity), 0)
                      from stock_movement m
                      where m.product_id = h.product_id and m.kind in ('SOLD', 'RETURNED')
                        and m.reference between h.order_id::text and h.order_id || 'z')
            """;

    @Bean
    Invariant onHandMatchesLedger() {
        return new Invariant(
                AuditRule.ON_HAND_MATCHES_LEDGER,
                """
                select product_id, product_id || ': on hand ' || on_hand || ', ledger ' || ledger
                from %s
                where on_hand <> ledger
                """
                        .formatted(STOCK_WITH_LEDGER));
    }

    @Bean
    Invariant heldMatchesHolds() {
        return new Invariant(
                AuditRule.HELD_MATCHES_HOLDS,
                """
                select s.product_id, s.product_id || ': held ' || s.held || ', holds '
                       || coalesce(sum(h.units), 0)
                from stock s
                left join (select product_id, quantity as units
                           from stock_hold
                           where state = 'HELD'
                           union all
                           select product_id, remaining
                           from stock_allotment
                           where state = 'OPEN'
                           union all
                           select product_id, units
                           from stock_earmark) h on h.product_id = s.product_id
                where (:all or s.product_id = any(:ids::uuid[]))
                group by s.product_id
                having s.held <> coalesce(sum(h.units), 0)
                """);
    }

    /// Units that orders release after the end of a sale no longer count as the sale's, so a
    /// returned allotment may add up to less than its quantity.
    @Bean
    Invariant allotmentAddsUp() {
        return new Invariant(
                AuditRule.ALLOTMENT_ADDS_UP,
                """
                select a.sale_id, a.sale_id || ' (' || a.state || '): allotted ' || a.quantity
                       || ', left or returned ' || a.remaining || ', with orders '
                       || with_orders
                from stock_allotment a
                cross join lateral (
                    select coalesce(sum(case state when 'RETURNED' then written_off
                                                   else quantity - restocked end), 0)
                               as with_orders
                    from stock_hold
                    where sale_id = a.sale_id and product_id = a.product_id
                      and state in ('HELD', 'COMMITTED', 'RETURNED')) as h
                where a.state in ('OPEN', 'RETURNED')
                  and (:all or a.sale_id = any(:ids::uuid[]))
                  and (a.remaining + with_orders > a.quantity
                       or a.state = 'OPEN' and a.remaining + with_orders < a.quantity)
                """);
    }

    @Bean
    Invariant writeOffIsInLedger() {
        return new Invariant(
                AuditRule.WRITE_OFF_IS_IN_LEDGER,
                """
                select a.sale_id,
                       a.sale_id || ': written off ' || booked || ', ledger ' || ledger.units
                from stock_allotment a
                cross join lateral (select a.written_off + a.written_off_elsewhere as booked) sale
                cross join lateral (
                    select coalesce(-sum(m.quantity), 0) as units
                    from stock_movement m
                    where m.product_id = a.product_id and m.kind = 'CORRECTED'
                      and starts_with(m.reference, a.sale_id || '/')) ledger
                where booked > 0 and booked <> ledger.units
                  and (:all or a.sale_id = any(:ids::uuid[]))
                """);
    }

    @Bean
    Invariant orderDrawsFromAllotment() {
        return new Invariant(
                AuditRule.ORDER_DRAWS_FROM_ALLOTMENT,
                """
                select h.order_id, h.order_id || ' of sale ' || h.sale_id || ': ' || h.state
                from stock_hold h
                where h.sale_id is not null
                  and (:all or h.sale_id = any(:ids::uuid[]) or h.order_id = any(:ids::uuid[]))
                  and h.state in ('HELD', 'COMMITTED')
                  and not exists (select 1
                                  from stock_allotment a
                                  where a.sale_id = h.sale_id
                                    and a.product_id = h.product_id
                                    and a.state in ('OPEN', 'RETURNED'))
                """);
    }

    @Bean
    Invariant earmarkComesFirst() {
        return new Invariant(
                AuditRule.EARMARK_COMES_FIRST,
                """
                select e.sale_id,
                       e.sale_id || ' has ' || e.units || ' of ' || e.requested || ', free '
                       || s.on_hand - s.held
                from stock_earmark e
                join stock s on s.product_id = e.product_id
                where e.units < e.requested and s.waiting = 0 and s.on_hand > s.held
                   or exists (select 1
                              from stock_allotment a
                              where a.sale_id = e.sale_id and a.state in ('RETURNED', 'FORGONE'))
                """);
    }

    @Bean
    Invariant soldWithinReceived() {
        return new Invariant(
                AuditRule.SOLD_WITHIN_RECEIVED,
                "select product_id, product_id || ': balance ' || ledger from %s where ledger < 0"
                        .formatted(STOCK_WITH_LEDGER));
    }

    @Bean
    Invariant soldMatchesCommitted() {
        return new Invariant(
                AuditRule.SOLD_MATCHES_COMMITTED,
                """
                select product_id, product_id || ': ledger ' || sold || ', holds ' || committed
                from (select product_id from stock where :all
                      union
                      select product_id from stock_hold where :all
                      union
                      select unnest(:suspects::uuid[])
                      union
                      %s) checked
                cross join lateral (
                    select coalesce(-sum(quantity), 0) as sold
                    from stock_movement
                    where product_id = checked.product_id and kind in ('SOLD', 'RETURNED')) ledger
                cross join lateral (
                    select coalesce(sum(case state when 'COMMITTED' then quantity - restocked
                                                   else written_off end), 0) as committed
                    from stock_hold
                    where product_id = checked.product_id and state in ('COMMITTED', 'RETURNED')) holds
                where sold <> committed
                """
                        .formatted(WITH_UNBALANCED_ORDER));
    }

    @Bean
    Invariant shortageIsInLedger() {
        return new Invariant(
                AuditRule.SHORTAGE_IS_IN_LEDGER,
                """
                select s.product_id, s.product_id || ': missing ' || s.missing || ', ledger '
                       || coalesce(sum(m.quantity), 0)
                from stock s
                left join stock_movement m on m.product_id = s.product_id and m.kind = 'SHORT'
                where (:all or s.product_id = any(:ids::uuid[]))
                group by s.product_id
                having s.missing <> coalesce(sum(m.quantity), 0)
                """);
    }

    @Bean
    Invariant shortOrdersComeFirst() {
        return new Invariant(
                AuditRule.SHORT_ORDERS_COME_FIRST,
                """
                select product_id, product_id || ': missing ' || missing || ', on hand ' || on_hand
                       || ', in short orders ' || named.units
                from stock s
                cross join lateral (
                    select coalesce(sum(quantity - restocked - written_off), 0) as units
                    from stock_hold h
                    where h.order_id = any(s.short_orders) and h.product_id = s.product_id
                      and h.state = 'COMMITTED') named
                where (missing > 0 or short_orders <> '{}')
                  and (missing = 0 or on_hand > 0 or named.units < missing)
                """);
    }

    @Bean
    Invariant backordersAreCounted() {
        return new Invariant(
                AuditRule.BACKORDERS_ARE_COUNTED,
                """
                select s.product_id,
                       s.product_id || ': ' || s.waiting || ' counted, ' || count(h.order_id)
                       || ' backordered'
                from stock s
                left join stock_hold h on h.product_id = s.product_id and h.state = 'BACKORDERED'
                where (:all or s.product_id = any(:ids::uuid[]))
                group by s.product_id
                having s.waiting <> count(h.order_id)
                """);
    }
}
