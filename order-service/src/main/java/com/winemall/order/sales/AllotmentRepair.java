package com.winemall.order.sales;

import com.winemall.audit.RepairKind;
import com.winemall.audit.repair.Repair;
import com.winemall.contracts.SaleId;
import com.winemall.settings.language.Messages;
import java.util.List;
import org.springframework.stereotype.Component;

/// Repairs a sale whose units product-service has lost the record of.
@Component
class AllotmentRepair implements Repair {

    private static final Messages TEXTS = Messages.named("allotment-repair");

    private final SaleChangeService saleChanges;

    AllotmentRepair(SaleChangeService saleChanges) {
        this.saleChanges = saleChanges;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.RETRY_ALLOTMENT;
    }

    @Override
    public List<Plan> plans(Request request) {
        return List.of(plan(new SaleId(request.subject())));
    }

    private Plan plan(SaleId sale) {
        var step = RepairStep.of(TEXTS.inAllLanguages("step"));
        return new Plan(
                "RETRY_ALLOTMENT",
                TEXTS.inAllLanguages("title"),
                List.of(step),
                () -> saleChanges.resendRequest(sale));
    }
}
