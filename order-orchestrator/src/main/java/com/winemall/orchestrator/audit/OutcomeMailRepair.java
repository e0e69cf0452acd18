package com.winemall.orchestrator.audit;

import com.winemall.audit.Repair;
import com.winemall.audit.RepairKind;
import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.LostMessages;
import java.util.List;
import org.springframework.stereotype.Component;

/// Publishes the outcome of an order again if its customer was not told that the order is accepted
/// or has ended. order-service ignores an outcome that it has had.
@Component
class OutcomeMailRepair implements Repair {

    private final LostMessages sagas;

    OutcomeMailRepair(LostMessages sagas) {
        this.sagas = sagas;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.PUBLISH_OUTCOME;
    }

    @Override
    public List<Plan> plans(Request request) {
        return sagas.outcomeWithMail(new OrderId(request.subject())).stream()
                .map(outcome ->
                        new Plan(
                                "PUBLISH_OUTCOME",
                                ResyncRepairs.text("PUBLISH_OUTCOME.title"),
                                List.of(
                                        new Step(
                                                ResyncRepairs.text(
                                                        "PUBLISH_OUTCOME."
                                                                + outcome.getClass()
                                                                        .getSimpleName()),
                                                null)),
                                () -> sagas.publish(outcome)))
                .toList();
    }
}
