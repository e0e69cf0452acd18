package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The read model of the bottles that were handed to a carrier, including replacements.
/// [BookingProjectionJob] keeps it up to date.
@Repository
class ShippedBottleRepository {

    /// A parcel had the lines that its order has now, and those that were refunded after it had
    /// left. `offset 0` keeps PostgreSQL from scanning whole tables for hash joins.
    private static final String ADD =
            """
            with shipped as (
                select id, lines, shipped_at as at,
                       coalesce(fulfilment -> 'address' ->> 'country', erased_country) as country
                from customer_order
                cross join lateral (select test from payment
                                    where order_id = customer_order.id offset 0) as payment
                where id = any(array(select unnest(:ids::uuid[])))
                  and carrier is not null and shipped_at is not null and test = :test),
            moved as (
                select id, country, at, false as is_refund, lines from shipped
                union all
                select id, country, entry.at, is_refund, removed
                from shipped
                cross join lateral (select requested_at, removed from order_adjustment
                                    where order_id = shipped.id and requested_at > shipped.at
                                    offset 0) as adjustment
                cross join lateral (values (shipped.at, false), (requested_at, true)) as entry (at, is_refund))
            insert into shipped_bottles (order_id, test, position, at, country, product_id, title, is_refund, bottles)
            select id, :test, row_number() over (partition by id), at, country, "productId", title::text,
                   is_refund, bottles
            from moved
            cross join jsonb_to_recordset(lines)
                as line ("productId" uuid, title jsonb, quantity integer, "packSize" integer)
            cross join lateral (select quantity * coalesce("packSize", 1) as bottles) as counted
            where bottles > 0
            """;

    private static final String BY_COUNTRY_AND_WINE =
            """
            select coalesce(country, :home) as country, product_id as wine, max(title)::jsonb as title,
                   coalesce(sum(bottles) filter (where not is_refund), 0)::bigint as sent,
                   coalesce(sum(bottles) filter (where is_refund), 0)::bigint as refunded
            from shipped_bottles
            where test = :test and at >= :start and at < :end
            group by 1, 2
            order by 1, sent desc, 2
            """;

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;

    ShippedBottleRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    /// Call this after deleting the former rows of the orders.
    void add(Set<OrderId> orders, boolean test) {
        jdbc.sql(ADD).param("ids", texts(orders, OrderId::value)).param("test", test).update();
    }

    /// @param days the date range, bounded at both ends
    /// @param shopCountry the country of the parcels whose orders have no address
    List<Row> on(DateRange days, String shopCountry) {
        return jdbc.sql(BY_COUNTRY_AND_WINE)
                .param("start", utc(Objects.requireNonNull(days.start())))
                .param("end", utc(Objects.requireNonNull(days.end())))
                .param("home", shopCountry)
                .param("test", mode.get().test())
                .query(RecordMapper.of(Row.class))
                .list();
    }

    /// @param sent the bottles that were shipped on these days
    /// @param refunded the bottles that were refunded on these days, after they had been shipped
    record Row(String country, ProductId wine, LocalizedText title, long sent, long refunded) {}
}
