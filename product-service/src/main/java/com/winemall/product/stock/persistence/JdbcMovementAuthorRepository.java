package com.winemall.product.stock.persistence;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.MovementAuthorRepository;
import com.winemall.product.stock.StockMovement;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcMovementAuthorRepository implements MovementAuthorRepository {

    private final JdbcClient jdbc;

    JdbcMovementAuthorRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void recordAuthor(
            ProductId productId, StockMovement.Kind kind, String reference, String name) {
        jdbc.sql(
                        "update stock_movement set recorded_by = ? where product_id = ? and kind = ? and reference = ?")
                .params(name, productId.value(), kind.name(), reference)
                .update();
    }
}
