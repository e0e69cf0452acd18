package com.winemall.order.backoffice.customer;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.backoffice.customer.Participation.Attempt;
import com.winemall.order.backoffice.customer.Participation.OfferedShare;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Gathers what the tables of sales have about one customer. The wines of an offer are added up.
@Repository
class ParticipationRepository {

    private static final RecordMapper<Participation> ROW =
            RecordMapper.of(Participation.class)
                    .flatten(OfferedShare.class)
                    .rename("saleId", "id")
                    .rename("share.quantity", "share")
                    .nullFor("attempts", List.of())
                    .nullFor("orders", List.of());

    private final JdbcClient jdbc;
    private final OrderRepository orders;
    private final Clock clock;

    ParticipationRepository(JdbcClient jdbc, OrderRepository orders, Clock clock) {
        this.jdbc = jdbc;
        this.orders = orders;
        this.clock = clock;
    }

    /// Returns the sales that the customer took part in, the newest first. The last three releases
    /// are listed even without an attempt, as long as their rejections are stored. Staff can then
    /// tell the customer that no entry arrived.
    List<Participation> of(CustomerId customer, int max) {
        var attempts = attempts(customer);
        var ordered = orders(customer);
        return jdbc
                .sql(
                        """
                        with item as (
                            select offer_id, sale.quantity, opens_at, ends_at, cancellation_message,
                                   status not in ('SCHEDULED', 'ALLOTTING', 'OPEN') as is_over,
                                   null::integer as share, null::boolean as declined, null::boolean as removed,
                                   allocation_request.quantity as requested, allocation_request.granted
                            from sale
                            left join allocation_request on allocation_request.sale_id = sale.id and customer_id = :customer
                            where kind <> 'ALLOCATION' and offer_id = any(:sales::uuid[])
                               or offer_id in (select offer_id from sale
                                               where kind = 'RELEASE' and opens_at <= :now and price is not null
                                                 and deleted_at is null
                                                 and status not in ('SCHEDULED', 'ALLOTTING')
                                                 and ends_at > :now::timestamptz - interval '30 days'
                                               group by offer_id
                                               order by min(opens_at) desc
                                               limit 3)
                            union all
                            select offer_id, sale.quantity, offered_at, ends_at, cancellation_message,
                                   status not in ('OPEN', 'CLOSING', 'SETTLED'), share.quantity, declined,
                                   removed, requested,
                                   (select sum(log.quantity)::integer
                                    from allocation_log log
                                    where log.allocation_id = sale.id and action = 'GRANTED'
                                      and log.customer_id = :customer)
                            from sale
                            join allocation_share share on share.allocation_id = sale.id
                            where customer_id = :customer and offered_at is not null and deleted_at is null)
                        select offer.id, offer.name, sum(item.quantity) as quantity,
                               min(item.opens_at) as opens_at, max(item.ends_at) as ends_at,
                               bool_and(is_over) as is_over,
                               case when every(item.cancellation_message is not null)
                                    then min(item.cancellation_message) end as cancellation_message,
                               coalesce(sum(share) filter (where not removed), sum(share))::integer as share,
                               bool_or(declined) as declined, bool_and(removed) as removed,
                               coalesce(sum(requested), 0) as requested, coalesce(sum(granted), 0) as granted,
                               null as attempts, null as orders
                        from item
                        join sale offer on offer.id = item.offer_id
                        group by offer.id
                        order by min(item.opens_at) desc
                        limit :max
                        """)
                .param("customer", customer.value())
                .param(
                        "sales",
                        Stream.concat(attempts.keySet().stream(), ordered.keySet().stream())
                                .map(UUID::toString)
                                .toArray(String[]::new))
                .param("now", utc(clock.instant()))
                .param("max", max)
                .query(ROW)
                .list()
                .stream()
                .map(it ->
                        it.with()
                                .attempts(attempts.getOrDefault(it.saleId().value(), List.of()))
                                .orders(ordered.getOrDefault(it.saleId().value(), List.of()))
                                .build())
                .toList();
    }

    /// Reads the customer's positions on waitlists, the rejected entries, and the lots in ballots.
    private Map<UUID, List<Attempt>> attempts(CustomerId customer) {
        record Row(UUID saleId, Attempt attempt) {}
        return jdbc
                .sql(
                        """
                        select pool_id as sale_id, arrived_at as at,
                               case when state = 'WAITLISTED' then 'WAITLISTED'
                                    when code = 'unserved' then 'NOT_SERVED'
                                    else 'LEFT'
                               end as result,
                               case when state = 'WAITLISTED' or code = 'unserved' then
                               (select count(*)::integer + 1
                                from admission ahead
                                where ahead.pool_id = admission.pool_id and ahead.ticket < admission.ticket
                                  and ahead.item = admission.item and ahead.admitted_at is null
                                  and (ahead.state = 'WAITLISTED' or ahead.ended_at >= admission.ended_at)
                               ) end as position,
                               null::timestamptz as last_sold_at
                        from admission
                        where person = :customer and state in ('WAITLISTED', 'LEFT')
                        union all
                        select sale_id, decided_at, outcome, null,
                               (select admitted_at
                                from admission
                                where outcome = 'SOLD_OUT' and pool_id = sale_id
                                  and number is not null and admitted_at <= decided_at
                                order by number desc
                                limit 1)
                        from sale_entry
                        where sale_id = any(array(select id from sale where deleted_at is null))
                          and customer_id = :customer
                          and outcome in ('SOLD_OUT', 'ALREADY_ENTERED', 'INELIGIBLE',
                                          'SALE_NOT_OPEN', 'SALE_CLOSED')
                        union all
                        select offer_id, entered_at,
                               case when withdrawn then 'LOT_WITHDRAWN'
                                    when excluded_by is not null then 'LOT_EXCLUDED'
                                    else 'LOT_ENTERED'
                               end,
                               null, null
                        from ballot_entry
                        where offer_id = any(array(select id from sale where kind = 'BALLOT'))
                          and customer_id = :customer
                        order by at
                        """)
                .param("customer", customer.value())
                .query(RecordMapper.of(Row.class).flatten(Attempt.class))
                .list()
                .stream()
                .collect(groupingBy(Row::saleId, mapping(Row::attempt, toList())));
    }

    /// Groups the customer's orders by their sale. An order for an allocation request that staff
    /// granted has no `sale_id`, so its sale is taken from the request.
    private Map<UUID, List<OrderView>> orders(CustomerId customer) {
        record Row(OrderId id, UUID saleId) {}
        var sales =
                jdbc
                        .sql(
                                """
                                select customer_order.id,
                                       coalesce(customer_order.sale_id, sale.offer_id) as sale_id
                                from customer_order
                                left join allocation_request on allocation_request.order_id = customer_order.id
                                left join sale on sale.id = allocation_request.sale_id
                                where customer_order.customer_id = :customer
                                  and coalesce(customer_order.sale_id, allocation_request.sale_id) is not null
                                order by placed_at desc
                                limit 100
                                """)
                        .param("customer", customer.value())
                        .query(RecordMapper.of(Row.class))
                        .list()
                        .stream()
                        .collect(toMap(Row::id, Row::saleId));
        return orders.findAll(sales.keySet()).stream()
                .sorted(Comparator.comparing(it -> it.placement().at()))
                .collect(
                        groupingBy(
                                order -> Objects.requireNonNull(sales.get(order.id())),
                                mapping(OrderView::forStaff, toList())));
    }
}
