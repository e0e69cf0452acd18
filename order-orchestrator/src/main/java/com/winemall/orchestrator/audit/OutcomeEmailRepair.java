package com.winemall.orchestrator.audit;

import com.winemall.audit.RepairKind;
import com.winemall.audit.repair.Repair;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.execution.MessageRecoveryService;
import java.util.List;
import org.springframework.stereotype.Component;

/// Republishes an order's outcome if its payment request or cancellation email is missing. This is
/// safe because order-service is an idempotent consumer.
@Component
class OutcomeEmailRepair implements Repair {

    private final MessageRecoveryService messageRecoveryService;

    OutcomeEmailRepair(MessageRecoveryService messageRecoveryService) {
        this.messageRecoveryService = messageRecoveryService;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.PUBLISH_OUTCOME;
    }

    @Override
    public List<Plan> plans(Request request) {
        return messageRecoveryService.outcomeWithEmail(new OrderId(request.subject())).stream()
                .map(outcome ->
                        new Plan(
                                "PUBLISH_OUTCOME",
                                ResyncRepair.text("PUBLISH_OUTCOME.title"),
                                List.of(
                                        new RepairStep(
                                                ResyncRepair.text(
                                                        "PUBLISH_OUTCOME."
                                                                + outcome.getClass()
                                                                        .getSimpleName()),
                                                null)),
                                () -> messageRecoveryService.publish(outcome)))
                .toList();
    }
}
