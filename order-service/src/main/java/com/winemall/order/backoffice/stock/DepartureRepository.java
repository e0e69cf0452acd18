package com.winemall.order.backoffice.stock;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import com.winemall.starter.clients.api.order.DepartureLookupApi.DepartureLookup;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the orders and sales whose units have recently left the stock.
@Repository
class DepartureRepository {

    /// A message that has not arrived after this time is a matter for the audit.
    private static final Duration IN_FLIGHT_MAX = Duration.ofDays(1);

    private final JdbcClient jdbc;

    DepartureRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the orders that were handed over, taken back or adjusted.
    Set<OrderId> changedOrders(DepartureLookup lookup) {
        return jdbc.sql(
                        """
                        select id
                        from customer_order o
                        where updated_at > :since
                          and (status in ('SHIPPING', 'DELIVERED', 'COLLECTED')
                               or withdrawn_numbers is not null
                               or exists (select from order_adjustment where order_id = o.id))
                          and exists (select from jsonb_array_elements(lines) line
                                      where line ->> 'productId' = any(:wines::text[]))
                        """)
                .param("since", utc(lookup.at().minus(IN_FLIGHT_MAX)))
                .param("wines", texts(lookup.productIds(), UUID::toString))
                .query(RecordMapper.of(OrderId.class).rename("value", "id"))
                .set();
    }

    List<Departure> writeOffsOfSales(DepartureLookup lookup) {
        return jdbc.sql(
                        """
                        select id, product_id, written_off as units, false as handed_over
                        from sale
                        where written_off_at between :since and :at and product_id = any(:wines::uuid[])
                        """)
                .param("since", utc(lookup.at().minus(IN_FLIGHT_MAX)))
                .param("at", utc(lookup.at()))
                .param("wines", texts(lookup.productIds(), UUID::toString))
                .query(RecordMapper.of(Departure.class))
                .list();
    }
}
