package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlTable.column;

import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.payments.WithdrawnPayment;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Adds the rows of `withdrawn_payment`, which only the statement reads.
@Repository
class WithdrawnPaymentRepository implements OrderBatchListener {

    private static final SqlTable<WithdrawnPayment> TABLE =
            new SqlTable<>(
                    "withdrawn_payment",
                    "order_id",
                    List.of(
                            column("order_id", "uuid", WithdrawnPayment::orderId),
                            column("paid_at", "timestamptz", WithdrawnPayment::paidAt),
                            column("withdrawn_at", "timestamptz", WithdrawnPayment::withdrawnAt),
                            column("amount", "bigint", WithdrawnPayment::amount),
                            column("method", "text", WithdrawnPayment::method),
                            column(
                                    "bill",
                                    "jsonb",
                                    it -> JsonMapper.shared().writeValueAsString(it.bill())),
                            column("country", "text", WithdrawnPayment::country),
                            column("vat_percent", "numeric", it -> it.vat().percent()),
                            column("vat_zone", "text", it -> it.vat().zone()),
                            column("is_export", "boolean", it -> it.vat().isExport())));

    private final JdbcClient jdbc;

    WithdrawnPaymentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void stored(OrderBatch batch) {
        if (!batch.withdrawnPayments().isEmpty()) {
            jdbc.sql(TABLE.insert()).params(TABLE.parameters(batch.withdrawnPayments())).update();
        }
    }
}
