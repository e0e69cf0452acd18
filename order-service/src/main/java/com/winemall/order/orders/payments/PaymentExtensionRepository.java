package com.winemall.order.orders.payments;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.payments.PaymentExtension;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored requests for more time to pay, one for each order.
@Repository
class PaymentExtensionRepository implements OrderChildRepository<PaymentExtension> {

    private static final SqlTable<PaymentExtension> TABLE =
            SqlTable.of("payment_extension", "order_id", PaymentExtension.class);

    private final JdbcClient jdbc;

    PaymentExtensionRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<PaymentExtension> of(Set<OrderId> orders) {
        return jdbc.sql(TABLE.select() + "where order_id = any(:ids::uuid[])")
                .param("ids", texts(orders, OrderId::value))
                .query(TABLE)
                .list();
    }

    @Override
    public void store(List<PaymentExtension> rows) {
        TABLE.store(jdbc, rows);
    }
}
