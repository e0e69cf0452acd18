package com.winemall.orchestrator.repair;

import com.winemall.audit.Repair.Step;
import com.winemall.audit.order.KnownOrder;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.settings.Languages;
import com.winemall.settings.Messages;
import com.winemall.settings.ShopSettings;
import java.util.List;
import java.util.stream.Collectors;

/// The order repair messages for operators and customers.
final class RepairTexts {

    private static final Messages TEXTS = Messages.named("order-repair");
    private static final Messages APOLOGIES = Messages.named("apologies");

    static final LocalizedText KEEP = TEXTS.inAllLanguages("keep");
    static final LocalizedText KEEP_INSTEAD_OF_LATER = TEXTS.inAllLanguages("keepInsteadOfLater");
    static final LocalizedText END = TEXTS.inAllLanguages("end");

    static final Step PAYMENT_ACCEPTED = Step.of(TEXTS.inAllLanguages("paymentAccepted"));
    static final Step REFUND_RECORDED = Step.of(TEXTS.inAllLanguages("refundRecorded"));
    static final Step REFUND_KEEPS_BOTTLES = Step.of(TEXTS.inAllLanguages("refundKeepsBottles"));
    static final Step COUPON_USED = Step.of(TEXTS.inAllLanguages("couponUsed"));
    static final Step SAGA_PAID = Step.of(TEXTS.inAllLanguages("sagaPaid"));
    static final Step CANCELLED = Step.of(TEXTS.inAllLanguages("cancelled"));
    static final Step RECREATED = Step.of(TEXTS.inAllLanguages("recreated"));
    static final Step COMPENSATED = Step.of(TEXTS.inAllLanguages("compensated"));
    static final Step MONEY_RETURNED = Step.of(TEXTS.inAllLanguages("moneyReturned"));
    static final Step NO_MONEY = Step.of(TEXTS.inAllLanguages("noMoney"));
    static final Step CUSTOMER_UNKNOWN = Step.of(TEXTS.inAllLanguages("customerUnknown"));

    private RepairTexts() {}

    static String apology(ShopSettings shop) {
        return APOLOGIES.forUnknownReader(shop, "apology");
    }

    static String apologyToLaterBuyer(ShopSettings shop) {
        return APOLOGIES.forUnknownReader(shop, "apologyToLaterBuyer");
    }

    static Step sold(KnownOrder order, List<OrderLine> units) {
        return ofUnits(order, units, "sold");
    }

    static Step takenBack(KnownOrder order, List<OrderLine> units) {
        return ofUnits(order, units, "takenBack");
    }

    static Step refunded(KnownOrder order, List<OrderLine> units) {
        return ofUnits(order, units, "refunded");
    }

    static Step displaced(OrderId later) {
        return Step.of(TEXTS.inAllLanguages("displaced", later.number()));
    }

    private static Step ofUnits(KnownOrder order, List<OrderLine> units, String key) {
        return Step.of(
                TEXTS.inAllLanguages(
                        key, Languages.text(language -> list(order, units, language))));
    }

    private static String list(KnownOrder order, List<OrderLine> units, Language language) {
        return units.stream()
                .flatMap(wine ->
                        order.pricedLines().stream()
                                .filter(line -> line.productId().equals(wine.productId()))
                                .map(line -> wine.quantity() + " × " + line.title().in(language)))
                .collect(Collectors.joining(", "));
    }
}
