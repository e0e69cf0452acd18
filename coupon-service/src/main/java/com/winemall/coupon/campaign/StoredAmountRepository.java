package com.winemall.coupon.campaign;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.settings.AmountSource;
import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the amounts in the terms of coupons and discount codes. An expired code counts, because
/// its end can be moved.
@Repository
class StoredAmountRepository implements AmountSource {

    private final JdbcClient jdbc;
    private final Clock clock;

    StoredAmountRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    @Override
    public List<StoredAmount> amounts() {
        return jdbc.sql(
                        """
                        select kind, name, amount
                        from (select name, discount_type, discount_value, discount_max,
                                     minimum_subtotal
                              from campaign
                              where valid_until > :now
                              union all
                              select code, discount_type, discount_value, discount_max,
                                     minimum_subtotal
                              from discount_code
                              where closed_at is null) terms
                        cross join lateral (values
                            ('DISCOUNT', case when discount_type = 'AMOUNT' then discount_value end),
                            ('DISCOUNT_MAX', discount_max),
                            ('MINIMUM_SUBTOTAL', minimum_subtotal)) as term (kind, amount)
                        where amount > 0
                        """)
                .param("now", utc(clock.instant()))
                .query(RecordMapper.of(StoredAmount.class))
                .list();
    }
}
