package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.Earmark;
import com.winemall.product.stock.Stock;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `stock_earmark`. The caller must have locked the stock.
@Repository
class JdbcEarmarkRepository {

    private final JdbcClient jdbc;

    JdbcEarmarkRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Earmark> of(List<Stock> stocks) {
        return jdbc.sql(
                        """
                        select sale_id, product_id, command_id, version, requested, units, behind
                        from stock_earmark
                        where product_id = any(:products::uuid[])
                        """)
                .param("products", texts(stocks, Stock::productId))
                .query((row, _) ->
                        new Earmark(
                                new SaleId(row.getObject("sale_id", UUID.class)),
                                new ProductId(row.getObject("product_id", UUID.class)),
                                new CommandId(row.getString("command_id")),
                                row.getInt("version"),
                                row.getInt("requested"),
                                row.getInt("units"),
                                row.getLong("behind")))
                .list();
    }

    void store(Earmark earmark) {
        jdbc.sql(
                        """
                        insert into stock_earmark (
                            sale_id, product_id, command_id, version, requested, units, behind)
                        values (:sale, :product, :command, :version, :requested, :units, :behind)
                        on conflict (sale_id) do update
                        set product_id = excluded.product_id,
                            command_id = excluded.command_id,
                            version = excluded.version,
                            requested = excluded.requested,
                            units = excluded.units,
                            behind = excluded.behind
                        """)
                .param("sale", earmark.saleId().value())
                .param("product", earmark.productId().value())
                .param("command", earmark.commandId().value())
                .param("version", earmark.version())
                .param("requested", earmark.requested())
                .param("units", earmark.units())
                .param("behind", earmark.behind())
                .update();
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
