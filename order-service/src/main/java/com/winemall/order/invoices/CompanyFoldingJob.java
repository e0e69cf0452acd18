package com.winemall.order.invoices;

import com.winemall.starter.search.NameFoldingJob;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Gives billing addresses their search text after a migration has left it null.
@Component
class CompanyFoldingJob extends NameFoldingJob {

    CompanyFoldingJob(JdbcClient jdbc) {
        super(jdbc, "billing_address", "order_id", "address ->> 'company'");
    }
}
