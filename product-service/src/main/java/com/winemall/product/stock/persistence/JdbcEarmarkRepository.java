package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.SaleId;
import com.winemall.product.stock.core.Earmark;
import com.winemall.product.stock.core.Stock;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `stock_earmark`. The caller must have locked the stock.
@Repository
class JdbcEarmarkRepository {

    private static final SqlTable<Earmark> TABLE =
            SqlTable.of("stock_earmark", "sale_id", Earmark.class);

    private final JdbcClient jdbc;

    JdbcEarmarkRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Earmark> of(List<Stock> stocks) {
        return jdbc.sql(TABLE.select() + "where product_id = any(:products::uuid[])")
                .param("products", texts(stocks, Stock::productId))
                .query(TABLE)
                .list();
    }

    void store(List<Earmark> earmarks) {
        TABLE.store(jdbc, earmarks);
    }

    void delete(SaleId sale) {
        jdbc.sql(
                        """
                        with ended as (delete from stock_earmark where sale_id = :sale returning product_id)
                        update stock set had_earmark = true where product_id = (select product_id from ended)
                        """)
                .param("sale", sale.value())
                .update();
    }
}
