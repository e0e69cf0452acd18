package com.winemall.orchestrator.repair;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.starter.audit.Repair.Step;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The words of an order's repairs, for operators and for customers.
final class RepairTexts {

    static final LocalizedText KEEP = new LocalizedText("주문 유지", "Keep the order");
    static final LocalizedText KEEP_INSTEAD_OF_LATER =
            new LocalizedText("주문을 유지하고 나중 구매자에게 환불", "Keep the order, and refund the later buyer");
    static final LocalizedText END =
            new LocalizedText("주문을 끝내고 환불", "End the order, and return its money");

    // A cancellation has one message, and this service does not know the customer's language.
    static final String APOLOGY =
            "We are sorry: a technical fault has damaged our record of this order. / 죄송합니다. 시스템 장애로 이 주문의 기록이 손상되었습니다.";
    static final String APOLOGY_TO_LATER_BUYER =
            "We are sorry: because of a technical fault, we sold you bottles that an earlier customer had already bought. / 죄송합니다. 시스템 장애로 다른 고객이 먼저 구매한 와인이 중복 판매되었습니다.";

    static final Step PAYMENT_ACCEPTED =
            Step.of(
                    "The order becomes paid, because the provider has taken its money. The customer is told.",
                    "결제사에서 결제가 끝났으므로 주문을 결제 완료로 바꾸고 고객에게 알립니다.");
    static final Step REFUND_RECORDED =
            Step.of(
                    "A refund that the provider has already made is recorded, and not paid again.",
                    "결제사에서 이미 나간 환불을 기록합니다. 다시 지급하지 않습니다.");
    static final Step REFUND_KEEPS_BOTTLES =
            Step.of(
                    "The order keeps all its bottles. If the refund was for bottles, acknowledge this finding instead, enter the refund again, and record it as paid when it has failed.",
                    "주문의 와인은 그대로 남습니다. 와인에 대한 환불이었다면 이 항목을 확인 처리한 뒤 환불을 다시 입력하고, 실패로 표시되면 지급 완료로 기록하십시오.");
    static final Step COUPON_USED =
            Step.of("The order's coupon is marked as used.", "주문에 쓴 쿠폰을 사용됨으로 표시합니다.");
    static final Step SAGA_PAID =
            Step.of("The order's saga ends as paid.", "주문 처리 절차를 결제 완료로 마칩니다.");
    static final Step CANCELLED =
            Step.of("The order is cancelled, and its customer is told.", "주문을 취소하고 고객에게 알립니다.");
    static final Step RECREATED =
            Step.of(
                    "The lost order is stored again as a cancelled one, and its customer is told.",
                    "유실된 주문을 취소된 주문으로 다시 저장하고 고객에게 알립니다.");
    static final Step COMPENSATED =
            Step.of(
                    "Any bottles and any coupon that the order still has are given back, and its saga ends.",
                    "주문이 아직 잡고 있는 와인과 쿠폰을 돌려놓고 주문 처리 절차를 마칩니다.");
    static final Step MONEY_RETURNED =
            Step.of(
                    "The money that the provider has for the order goes back to the customer.",
                    "결제사에 있는 이 주문의 돈을 고객에게 돌려줍니다.");
    static final Step NO_MONEY =
            Step.of(
                    "No money moves, because the provider has none for the order.",
                    "결제사에 이 주문의 돈이 없으므로 환불은 없습니다.");
    static final Step CUSTOMER_UNKNOWN =
            Step.of(
                    "No service knows the customer, so no mail is sent. The provider's dashboard shows who paid.",
                    "고객을 아는 서비스가 없어 메일은 보내지 않습니다. 결제한 사람은 결제사 관리자 화면에서 확인할 수 있습니다.");

    private RepairTexts() {}

    static Step sold(KnownOrder order, List<OrderLine> units) {
        return ofUnits(
                order, units, "These leave the stock for the order: ", "재고에서 이 주문으로 다시 배정합니다: ");
    }

    static Step takenBack(KnownOrder order, List<OrderLine> units) {
        return ofUnits(
                order,
                units,
                "The stock takes back what the order no longer has: ",
                "주문에서 빠진 수량을 재고에 반영합니다: ");
    }

    static Step refunded(KnownOrder order, List<OrderLine> units) {
        return ofUnits(
                order, units, "That refund takes these out of the order: ", "그 환불로 주문에서 빠지는 와인: ");
    }

    static Step displaced(OrderId later) {
        return Step.of(
                "The later order "
                        + later.number()
                        + " gives up its bottles. It is cancelled and refunded, and its customer is told.",
                "나중 주문(" + later.number() + ")의 와인을 가져옵니다. 그 주문은 취소하고 환불하며 고객에게 알립니다.");
    }

    private static Step ofUnits(
            KnownOrder order, List<OrderLine> units, String english, String korean) {
        return Step.of(
                english + list(order, units, LocalizedText::en),
                korean + list(order, units, LocalizedText::ko));
    }

    private static String list(
            KnownOrder order, List<OrderLine> units, Function<LocalizedText, String> language) {
        return units.stream()
                .flatMap(wine ->
                        order.pricedLines().stream()
                                .filter(line -> line.productId().equals(wine.productId()))
                                .map(line ->
                                        wine.quantity() + " × " + language.apply(line.title())))
                .collect(Collectors.joining(", "));
    }
}
