package com.winemall.product.catalogue;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Tells whether customers rely on what a product is: a sale offers it, or an order has it or waits
/// for it. Orders that were sent count too, because their bottles can come back into this stock.
@Repository
public class ProductUsageRepository {

    private final JdbcClient jdbc;

    ProductUsageRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean existFor(ProductId id) {
        return jdbc.sql(
                        """
                        select exists (select from stock_earmark where product_id = :id and wanted > 0)
                            or exists (select from stock_allotment where product_id = :id and state = 'OPEN')
                            or exists (select from stock_hold
                                       where product_id = :id and state in ('HELD', 'WAITING', 'COMMITTED'))
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Whether the page of a sale or of an order shows the product. A refused order does not count,
    /// because any customer can place one. Each condition on holds has a partial index.
    boolean disclose(ProductId id) {
        return jdbc.sql(
                        """
                        select exists (select from stock_earmark where product_id = :id)
                            or exists (select from stock where product_id = :id and had_earmark)
                            or exists (select from stock_allotment where product_id = :id)
                            or exists (select from stock_hold where product_id = :id and state = 'HELD')
                            or exists (select from stock_hold where product_id = :id and state = 'WAITING')
                            or exists (select from stock_hold
                                       where product_id = :id and state in ('COMMITTED', 'RETURNED'))
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Like [#existFor], and locks the stock, so that no commitment is made until the transaction
    /// ends.
    boolean existForLocked(ProductId id) {
        lock(List.of(id));
        return existFor(id);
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
