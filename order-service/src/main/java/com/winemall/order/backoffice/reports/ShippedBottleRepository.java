package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.spreadsheets.DateRange;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads which bottles were handed to a carrier, including replacements.
@Repository
class ShippedBottleRepository {

    /// A parcel had the lines that its order has now, and those that were refunded after it had
    /// left. The condition on `updated_at` only lets an index skip the orders of earlier years.
    /// `offset 0` keeps PostgreSQL from scanning whole tables for hash joins.
    private static final String BY_COUNTRY_AND_WINE =
            """
            with shipped as (
                select id, lines, shipped_at as at,
                       coalesce(fulfilment -> 'address' ->> 'country', erased_country, :home) as country
                from customer_order
                cross join lateral (select test from payment
                                    where order_id = customer_order.id offset 0) as payment
                where carrier is not null and test = :test and updated_at >= :start
                  and shipped_at < :end),
            moved as (
                select country, at, false as is_refund, lines from shipped
                union all
                select country, entry.at, is_refund, removed
                from shipped
                cross join lateral (select requested_at, removed from order_adjustment
                                    where order_id = shipped.id and requested_at > shipped.at
                                    offset 0) as adjustment
                cross join lateral (values (shipped.at, false), (requested_at, true)) as entry (at, is_refund))
            select country, "productId" as wine, max(title::text)::jsonb as title,
                   coalesce(sum(bottles) filter (where not is_refund), 0) as sent,
                   coalesce(sum(bottles) filter (where is_refund), 0) as refunded
            from moved
            cross join jsonb_to_recordset(lines)
                as line ("productId" uuid, title jsonb, quantity integer, "packSize" integer)
            cross join lateral (select quantity * coalesce("packSize", 1) as bottles) as counted
            where at >= :start and at < :end and bottles > 0
            group by country, "productId"
            order by country, sent desc, "productId"
            """;

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;

    ShippedBottleRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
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
