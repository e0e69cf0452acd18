package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The price history, against which [ProductQueryRepository] compares a price cut.
///
/// A price is *established* if the product was on sale at it for a day. Only such a price makes a
/// later one a cut. The others still count for the lowest price before the cut, because customers
/// may have paid them.
@Repository
class FormerPriceRepository {

    private static final Duration ESTABLISHED_AFTER = Duration.ofDays(1);

    private final JdbcClient jdbc;

    FormerPriceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records prices that end now. Call it before the products are taken off sale or put on sale.
    void add(Map<ProductId, Long> prices, Instant now) {
        if (prices.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        insert into former_price (product_id, ended_at, price, established)
                        select p.id, :now, ended.price,
                               s.for_sale and :longAgo >= greatest(
                                   p.created_at, s.on_sale_at,
                                   (select max(ended_at) from former_price where product_id = p.id))
                        from unnest(:ids::uuid[], :prices::bigint[]) ended (id, price)
                        join product p on p.id = ended.id
                        join stock s on s.product_id = p.id
                        on conflict (product_id, ended_at) do nothing
                        """)
                .param("ids", texts(prices.entrySet(), Map.Entry::getKey))
                .param("now", utc(now))
                .param("longAgo", utc(now.minus(ESTABLISHED_AFTER)))
                .param("prices", texts(prices.entrySet(), Map.Entry::getValue))
                .update();
    }

    /// Records that the products go on sale, unless they are on sale already.
    void offeredFrom(List<ProductId> ids, Instant now) {
        if (ids.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update stock set on_sale_at = :now
                        where product_id in (select product_id from stock
                                             where product_id = any(:ids::uuid[]) and not for_sale
                                             order by product_id for update)
                        """)
                .param("ids", texts(ids, ProductId::value))
                .param("now", utc(now))
                .update();
    }

    /// Ends the display of a cut, because the merchant says that the former price was a mistake.
    void markNotEstablished(ProductId id) {
        jdbc.sql("update former_price set established = false where product_id = :id")
                .param("id", id.value())
                .update();
    }
}
