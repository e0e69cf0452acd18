package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Checks whether a product is in use: a sale offers it, or an order has it or waits for it. Orders
/// that were sent count too, because their bottles can be restocked.
@Repository
public class ProductUsageRepository {

    private final JdbcClient jdbc;

    ProductUsageRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean isInUse(ProductId id) {
        return jdbc.sql(
                        """
                        select exists (select from stock_earmark where product_id = :id and requested > 0)
                            or exists (select from stock_allotment where product_id = :id and state = 'OPEN')
                            or %s
                        """
                                .formatted(hasHold(":id", "state = 'COMMITTED'")))
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Whether the page of a sale or of an order shows the product. A rejected order does not
    /// count, because any customer can place one.
    boolean isDisclosed(ProductId id) {
        return jdbc.sql(
                        """
                        select exists (select from stock_earmark where product_id = :id)
                            or exists (select from stock where product_id = :id and had_earmark)
                            or exists (select from stock_allotment where product_id = :id)
                            or %s
                        """
                                .formatted(hasHold(":id", "state in ('COMMITTED', 'RETURNED')")))
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Returns those of the products that any order has requested, even unsuccessfully.
    List<ProductId> everOrdered(Collection<ProductId> ids) {
        return jdbc.sql(
                        "select id as value from unnest(:ids::uuid[]) as id where "
                                + hasHold("id", "state not in ('HELD', 'BACKORDERED')"))
                .param("ids", texts(ids, ProductId::value))
                .query(RecordMapper.of(ProductId.class))
                .list();
    }

    /// Returns the condition that a product has a held, a backordered or such a settled hold. Each
    /// subquery reads one entry of a partial index, whereas `exists` may scan the table for an
    /// early match.
    private static String hasHold(String product, String settled) {
        return """
        num_nonnulls(
            (select min(updated_at) from stock_hold where product_id = %1$s and state = 'HELD'),
            (select min(backorder_seq) from stock_hold where product_id = %1$s and state = 'BACKORDERED'),
            (select true from stock_hold where product_id = %1$s and %2$s
             order by state, sent limit 1)) > 0
        """
                .formatted(product, settled);
    }

    /// Like [#isInUse], and locks the stock, so that no commitment is made until the transaction
    /// ends.
    boolean lockAndCheckInUse(ProductId id) {
        lock(List.of(id));
        return isInUse(id);
    }

    /// Locks the stock of these products in the order in which orders lock it.
    public void lock(Collection<ProductId> ids) {
        jdbc.sql(
                        "select from stock where product_id = any(:ids::uuid[]) order by product_id for update")
                .param("ids", texts(ids, ProductId::value))
                .query()
                .listOfRows();
    }
}
