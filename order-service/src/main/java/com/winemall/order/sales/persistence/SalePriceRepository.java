package com.winemall.order.sales.persistence;

import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.settings.AmountSource;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the prices of the sales that have not ended.
@Repository
class SalePriceRepository implements AmountSource {

    private final JdbcClient jdbc;

    SalePriceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<StoredAmount> amounts() {
        return jdbc.sql(
                        """
                        select 'SALE_PRICE' as kind, name, price as amount
                        from sale
                        where price is not null and status <> 'CLOSED' and deleted_at is null
                        """)
                .query(RecordMapper.of(StoredAmount.class))
                .list();
    }
}
