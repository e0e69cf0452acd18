package com.winemall.order;

import org.springframework.jdbc.core.simple.JdbcClient;

/// The sales that earlier tests have left planned or open, which would conflict with a holiday.
public final class EarlierSales {

    private EarlierSales() {}

    /// No product-service would reply to closing them, so their times are moved instead.
    public static void moveIntoThePast(JdbcClient jdbc) {
        jdbc.sql(
                        """
                        update sale
                        set starts_at = starts_at - interval '2 years',
                            opens_at = opens_at - interval '2 years',
                            ends_at = ends_at - interval '2 years'
                        where kind <> 'ALLOCATION' and status in ('SCHEDULED', 'ALLOTTING', 'OPEN')
                        """)
                .update();
    }
}
