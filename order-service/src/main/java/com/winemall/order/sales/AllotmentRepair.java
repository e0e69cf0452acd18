package com.winemall.order.sales;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.SaleId;
import com.winemall.starter.audit.Repair;
import java.util.List;
import org.springframework.stereotype.Component;

/// Repairs a sale whose units product-service has lost the record of.
@Component
class AllotmentRepair implements Repair {

    private static final String RULE = "every sale event has the units that it says";

    private final SaleChanges changes;

    AllotmentRepair(SaleChanges changes) {
        this.changes = changes;
    }

    @Override
    public List<Plan> plans(Request request) {
        return request.idUnder(RULE).map(SaleId::new).map(this::plan).stream().toList();
    }

    private Plan plan(SaleId sale) {
        var step =
                Step.of(
                        "The sale's bottles are set aside again if they are still free. If the sale has ended, they go back to the stock.",
                        "재고가 남아 있으면 이 판매의 수량을 다시 확보합니다. 끝난 판매라면 재고로 돌려보냅니다.");
        return new Plan(
                "REPEAT_ALLOTMENT",
                new LocalizedText("판매 수량 다시 요청", "Ask for the sale's bottles again"),
                List.of(step),
                () -> changes.repeatRequest(sale));
    }
}
