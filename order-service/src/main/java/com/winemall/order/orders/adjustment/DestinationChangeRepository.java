package com.winemall.order.orders.adjustment;

import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Adds the rows of `destination_change`, which only the statement reads.
@Repository
class DestinationChangeRepository implements OrderBatchListener {

    private static final SqlTable<DestinationChange> TABLE =
            SqlTable.of(
                    "destination_change",
                    "order_id",
                    RecordMapper.of(DestinationChange.class)
                            .flatten(VatRate.class)
                            .rename("percent", "vat_percent")
                            .rename("zone", "vat_zone")
                            .rename("formerCountry", "country"));

    private final JdbcClient jdbc;

    DestinationChangeRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void stored(OrderBatch batch) {
        TABLE.insert(jdbc, batch.destinationChanges());
    }
}
