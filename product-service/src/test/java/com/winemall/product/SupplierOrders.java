package com.winemall.product;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.test.TestClock;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Marks requests as accepted by the supplier, so that repeated messages about them have no effect.
record SupplierOrders(JdbcClient jdbc) {

    RequestReplenishment ordered(ReplenishmentId id, ProductId wine) {
        jdbc.sql(
                        """
                        insert into replenishment (id, product_id, quantity, status, created_at, updated_at, next_attempt_at)
                        values (:id, :wine, 6, 'ORDERED', :now, :now, :now)
                        """)
                .param("id", id.value())
                .param("wine", wine.value())
                .param("now", utc(TestClock.now()))
                .update();
        return new RequestReplenishment(id, wine, 6, TestClock.now());
    }
}
