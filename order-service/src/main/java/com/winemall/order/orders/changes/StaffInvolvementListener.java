package com.winemall.order.orders.changes;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import java.util.List;
import org.springframework.stereotype.Component;

/// Consumes the other services' staff involvement reports.
@Component
class StaffInvolvementListener extends BatchListener<StaffInvolved> {

    private final StaffInvolvementRepository involvements;

    StaffInvolvementListener(StaffInvolvementRepository involvements) {
        super(Topics.ORDER_INVOLVEMENTS, "ballots");
        this.involvements = involvements;
    }

    @Override
    protected void handle(List<StaffInvolved> reports) {
        involvements.add(reports);
    }
}
