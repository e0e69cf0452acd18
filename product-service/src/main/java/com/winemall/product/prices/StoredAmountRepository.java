package com.winemall.product.prices;

import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.settings.AmountSource;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the prices of wines and cases. Drafts and archived ones count, because they can be
/// published, and so do the former prices against which a cut is shown.
@Repository
class StoredAmountRepository implements AmountSource {

    private final JdbcClient jdbc;

    StoredAmountRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<StoredAmount> amounts() {
        return jdbc.sql(
                        """
                        select 'WINE_PRICE' as kind, title ->> 'en' as name, price as amount
                        from product
                        union all
                        select 'WINE_PRICE', coalesce(step #>> '{cells,name}', ''),
                               (step #>> '{cells,price}')::bigint
                        from product_import_draft
                        where step #>> '{cells,price}' ~ '^[0-9]{1,18}$'
                        union all
                        select 'FORMER_PRICE', p.title ->> 'en', f.price
                        from former_price f join product p on p.id = f.product_id
                        where f.established
                        union all
                        select 'CASE_PRICE', name ->> 'en', price
                        from mixed_case
                        """)
                .query(RecordMapper.of(StoredAmount.class))
                .list();
    }
}
