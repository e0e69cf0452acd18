package com.winemall.order.backoffice.stock;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.groupingBy;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderTable;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.DepartedUnits;
import com.winemall.starter.clients.api.DepartureLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

/// This path has no route from outside.
@RestController
class DepartureLookupController implements DepartureLookupApi {

    /// A message that has not arrived after this time is a matter for the audit.
    private static final Duration UNDER_WAY_MAX = Duration.ofDays(1);

    private final Orders orders;
    private final OrderTable<Adjustment> adjustments;
    private final JdbcClient jdbc;

    DepartureLookupController(Orders orders, OrderTable<Adjustment> adjustments, JdbcClient jdbc) {
        this.orders = orders;
        this.adjustments = adjustments;
        this.jdbc = jdbc;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<Departure> departures(DepartureLookup body) {
        List<Departure> departures = new ArrayList<>(ofSales(body));
        var ids = changedOrders(body);
        // The orders are read first, so that none has an adjustment that is not seen.
        var changed = orders.findAll(ids);
        var reduced = adjustments.of(ids).stream().collect(groupingBy(Adjustment::orderId));
        for (var order : changed) {
            var gone = new DepartedUnits(order, reduced.getOrDefault(order.id(), List.of()));
            boolean hasLeft = order.status().hasLeft();
            gone.at(body.at())
                    .forEach((wine, units) ->
                            departures.add(
                                    new Departure(
                                            order.id().value(), wine.value(), units, hasLeft)));
        }
        return departures;
    }

    /// Returns the orders that were handed over, taken back or reduced.
    private Set<OrderId> changedOrders(DepartureLookup wanted) {
        return jdbc.sql(
                        """
                        select id
                        from customer_order o
                        where updated_at > :since
                          and (status in ('SHIPPING', 'DELIVERED', 'COLLECTED')
                               or withdrawn_numbers is not null
                               or exists (select from order_reduction where order_id = o.id))
                          and exists (select from jsonb_array_elements(lines) line
                                      where line ->> 'productId' = any(:wines::text[]))
                        """)
                .param("since", utc(wanted.at().minus(UNDER_WAY_MAX)))
                .param("wines", texts(wanted.productIds(), UUID::toString))
                .query((row, _) -> new OrderId(row.getObject("id", UUID.class)))
                .set();
    }

    private List<Departure> ofSales(DepartureLookup wanted) {
        return jdbc.sql(
                        """
                        select id, product_id, written_off
                        from sale
                        where written_off_at between :since and :at and product_id = any(:wines::uuid[])
                        """)
                .param("since", utc(wanted.at().minus(UNDER_WAY_MAX)))
                .param("at", utc(wanted.at()))
                .param("wines", texts(wanted.productIds(), UUID::toString))
                .query((row, _) ->
                        new Departure(
                                row.getObject("id", UUID.class),
                                row.getObject("product_id", UUID.class),
                                row.getInt("written_off"),
                                false))
                .list();
    }
}
