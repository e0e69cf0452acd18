package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Tells whether customers rely on what a product is: a sale offers it, or an order has it or waits
/// for it. Orders that were sent count too, because their bottles can come back into this stock.
@Repository
public class Commitments {

    private final JdbcClient jdbc;

    Commitments(JdbcClient jdbc) {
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

    /// Like [#existFor], and locks the stock, so that no commitment is made until the transaction
    /// ends.
    boolean existForLocked(ProductId id) {
        jdbc.sql("select from stock where product_id = :id for update")
                .param("id", id.value())
                .query()
                .listOfRows();
        return existFor(id);
    }
}
