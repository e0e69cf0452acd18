package com.winemall.product.audit;

import com.winemall.audit.AuditChanges;
import com.winemall.audit.AuditFacts;
import com.winemall.audit.repair.Resync;
import com.winemall.contracts.OrderId;
import com.winemall.product.stock.OpenOrderRepository;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The facts that the audit of the whole shop compares with orders and sales.
@Configuration(proxyBeanMethods = false)
class StockFacts {

    /// The orders whose holds or movements have changed, the products whose stock has, and the
    /// sales that have units or whose units have changed.
    @Bean
    AuditChanges changes() {
        return new AuditChanges(
                """
                select unnest(array[order_id, product_id, sale_id])
                from stock_hold
                where updated_at >= :since
                union all
                select unnest(array[product_id, case when kind in ('SOLD', 'RETURNED') then
                    substring(reference from '^[0-9a-f]{8}(?:-[0-9a-f]{4}){4}[0-9a-f]{8}')::uuid end])
                from stock_movement
                where at >= :since
                union all
                select unnest(array[sale_id, product_id])
                from stock_allotment
                where state = 'OPEN' or updated_at >= :since
                union all
                select unnest(array[sale_id, product_id]) from stock_earmark
                """);
    }

    /// Orders that have units held or wait for them. The state is MIXED if the lines of an order
    /// differ, which is an error.
    @Bean
    AuditFacts liveHolds() {
        return new AuditFacts(
                "live-holds",
                """
                select order_id,
                       case when min(state) = max(state) then min(state) else 'MIXED' end as state,
                       sum(quantity - restocked - written_off) as units,
                       max(updated_at) as since
                from stock_hold
                where order_id > :after
                  and (:all or order_id = any(:ids::uuid[]))
                  and state in ('BACKORDERED', 'HELD', 'COMMITTED')
                group by order_id
                order by order_id
                limit :limit
                """);
    }

    /// The units that each planned or open sale has, sold or not. A sale is notified later of what
    /// the POS has taken, so these units count, too: for a planned sale, those of the last minute.
    @Bean
    AuditFacts saleUnits() {
        return new AuditFacts(
                "sale-units",
                """
                select sale_id, coalesce(a.product_id, e.product_id) as product_id,
                       coalesce(a.quantity, 0) as allotted,
                       coalesce(e.units, 0)
                           - (select coalesce(sum(m.quantity), 0)
                              from stock_movement m
                              where m.product_id = e.product_id and m.kind in ('POS', 'CORRECTED')
                                and m.quantity < 0 and m.at > :now - interval '1 minute') as earmarked
                from (select sale_id, product_id, quantity + taken as quantity
                      from stock_allotment
                      where state = 'OPEN') a
                full join stock_earmark e using (sale_id)
                where sale_id > :after
                  and (:all or sale_id = any(:ids::uuid[]))
                order by sale_id
                limit :limit
                """);
    }

    /// Breaks the allotment of each sale down into units that are free for its orders, held by
    /// orders, sold, or returned after the sale.
    @Bean
    AuditFacts allotments() {
        return new AuditFacts(
                "allotments",
                """
                select a.sale_id, a.product_id, a.state = 'OPEN' as open, a.quantity,
                       case a.state when 'OPEN' then a.remaining else 0 end as free,
                       drawn.held, drawn.sold,
                       case a.state when 'OPEN' then 0 else a.remaining end as returned,
                       greatest(a.updated_at, drawn.since) as since
                from stock_allotment a
                cross join lateral (
                    select coalesce(sum(quantity) filter (where state = 'HELD'), 0) as held,
                           coalesce(sum(quantity) filter (where state = 'COMMITTED'), 0) as sold,
                           max(updated_at) as since
                    from stock_hold
                    where sale_id = a.sale_id) drawn
                where a.sale_id > :after and a.state in ('OPEN', 'RETURNED')
                  and (:all or a.sale_id = any(:ids::uuid[]))
                order by a.sale_id
                limit :limit
                """);
    }

    /// Whether each paid order is known to have left the shop.
    @Bean
    AuditFacts knownShipments() {
        return new AuditFacts(
                "shipments",
                """
                select order_id as id,
                       array[case when bool_and(sent) then 'SENT' else 'IN_SHOP' end] as items
                from stock_hold
                where order_id > :after and (:all or order_id = any(:ids::uuid[])) and state = 'COMMITTED'
                group by order_id
                order by order_id
                limit :limit
                """);
    }

    @Bean
    Resync shipmentResync(OpenOrderRepository orders) {
        return new Resync(
                "shipment",
                gap ->
                        orders.replace(
                                new OpenOrderRepository.Progress(
                                        new OrderId(gap.id()),
                                        gap.sourceVersion(),
                                        gap.missing().contains("SENT"),
                                        null)));
    }

    /// The pack sizes that were announced to order-service.
    @Bean
    AuditFacts announcedPackSizes() {
        return new AuditFacts(
                "pack-sizes",
                """
                select id, pack_size_version as version, updated_at as since,
                       array['PACK_SIZE ' || announced_pack_size] as items
                from product
                where id > :after and (:all or id = any(:ids::uuid[])) and pack_size_version > 0
                order by id
                limit :limit
                """);
    }

    @Bean
    AuditChanges changedPackSizes() {
        return new AuditChanges(
                "select id from product where pack_size_version > 0 and updated_at >= :since");
    }
}
