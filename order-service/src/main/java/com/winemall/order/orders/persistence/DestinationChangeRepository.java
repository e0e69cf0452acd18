package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlTable.column;

import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Adds the rows of `destination_change`, which only the statement reads.
@Repository
class DestinationChangeRepository implements OrderBatchListener {

    private static final SqlTable<DestinationChange> TABLE =
            new SqlTable<>(
                    "destination_change",
                    "order_id",
                    List.of(
                            column("order_id", "uuid", DestinationChange::orderId),
                            column("paid_at", "timestamptz", DestinationChange::paidAt),
                            column("at", "timestamptz", DestinationChange::at),
                            column("country", "text", DestinationChange::formerCountry),
                            column("vat_percent", "numeric", it -> it.formerRate().percent()),
                            column("vat_zone", "text", it -> it.formerRate().zone()),
                            column("is_export", "boolean", it -> it.formerRate().isExport()),
                            column("is_rebooked", "boolean", DestinationChange::isRebooked)));

    private final JdbcClient jdbc;

    DestinationChangeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void stored(OrderBatch batch) {
        if (!batch.destinationChanges().isEmpty()) {
            jdbc.sql(TABLE.insert()).params(TABLE.parameters(batch.destinationChanges())).update();
        }
    }
}
