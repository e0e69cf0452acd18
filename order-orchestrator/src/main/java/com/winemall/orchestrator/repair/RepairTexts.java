package com.winemall.orchestrator.repair;

import com.winemall.audit.order.OrderSnapshot;
import com.winemall.audit.repair.Repair.RepairStep;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.Messages;
import java.util.List;
import java.util.stream.Collectors;

/// The order repair messages for operators and customers.
final class RepairTexts {

    private static final Messages TEXTS = Messages.named("order-repair");
    private static final Messages APOLOGIES = Messages.named("apologies");

    static final LocalizedText KEEP = TEXTS.inAllLanguages("keep");
    static final LocalizedText KEEP_INSTEAD_OF_LATER = TEXTS.inAllLanguages("keepInsteadOfLater");
    static final LocalizedText END = TEXTS.inAllLanguages("end");

    static final RepairStep PAYMENT_ACCEPTED =
            RepairStep.of(TEXTS.inAllLanguages("paymentAccepted"));
    static final RepairStep REFUND_RECORDED = RepairStep.of(TEXTS.inAllLanguages("refundRecorded"));
    static final RepairStep REFUND_KEEPS_BOTTLES =
            RepairStep.of(TEXTS.inAllLanguages("refundKeepsBottles"));
    static final RepairStep COUPON_USED = RepairStep.of(TEXTS.inAllLanguages("couponUsed"));
    static final RepairStep SAGA_PAID = RepairStep.of(TEXTS.inAllLanguages("sagaPaid"));
    static final RepairStep CANCELLED = RepairStep.of(TEXTS.inAllLanguages("cancelled"));
    static final RepairStep RECREATED = RepairStep.of(TEXTS.inAllLanguages("recreated"));
    static final RepairStep COMPENSATED = RepairStep.of(TEXTS.inAllLanguages("compensated"));
    static final RepairStep MONEY_RETURNED = RepairStep.of(TEXTS.inAllLanguages("moneyReturned"));
    static final RepairStep NO_MONEY = RepairStep.of(TEXTS.inAllLanguages("noMoney"));
    static final RepairStep CUSTOMER_UNKNOWN =
            RepairStep.of(TEXTS.inAllLanguages("customerUnknown"));

    private RepairTexts() {}

    static String apology(ShopSettings shop) {
        return APOLOGIES.forUnknownReader(shop.offeredLanguages(), "apology");
    }

    static String apologyToLaterBuyer(ShopSettings shop) {
        return APOLOGIES.forUnknownReader(shop.offeredLanguages(), "apologyToLaterBuyer");
    }

    static RepairStep sold(OrderSnapshot order, List<OrderLine> units) {
        return ofUnits(order, units, "sold");
    }

    static RepairStep restocked(OrderSnapshot order, List<OrderLine> units) {
        return ofUnits(order, units, "restocked");
    }

    static RepairStep refunded(OrderSnapshot order, List<OrderLine> units) {
        return ofUnits(order, units, "refunded");
    }

    static RepairStep displaced(OrderId later) {
        return RepairStep.of(TEXTS.inAllLanguages("displaced", later.number()));
    }

    private static RepairStep ofUnits(OrderSnapshot order, List<OrderLine> units, String key) {
        return RepairStep.of(
                TEXTS.inAllLanguages(
                        key, Languages.text(language -> list(order, units, language))));
    }

    private static String list(OrderSnapshot order, List<OrderLine> units, Language language) {
        return units.stream()
                .flatMap(wine ->
                        order.pricedLines().stream()
                                .filter(line -> line.productId().equals(wine.productId()))
                                .map(line -> wine.quantity() + " × " + line.title().in(language)))
                .collect(Collectors.joining(", "));
    }
}
