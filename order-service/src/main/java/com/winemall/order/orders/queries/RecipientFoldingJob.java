package com.winemall.order.orders.queries;

import com.winemall.starter.search.NameFoldingJob;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Folds the names that [OrderProjectionJob] copies, for the customer search.
@Component
class RecipientFoldingJob extends NameFoldingJob {

    RecipientFoldingJob(JdbcClient jdbc) {
        super(jdbc, "order_recipient", "order_id", "name");
    }
}
