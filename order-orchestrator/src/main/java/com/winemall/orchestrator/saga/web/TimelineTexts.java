package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.settings.language.Messages;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.wine.WineTitles;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The sentences of the timeline in one language, from `messages/timeline.properties`.
record TimelineTexts(Language language, ZoneId zone, ShopCurrency currency) {

    private static final Messages TEXTS = Messages.named("timeline");

    /// Returns the sentence of a code. In its data, each `Long` is an amount of money.
    ///
    /// @param at the time of the entry
    String sentence(TimelineCode code, Map<String, Object> data, Instant at) {
        var values =
                data.values().stream()
                        .map(value ->
                                switch (value) {
                                    case Long amount -> money(amount);
                                    case Instant time -> time(time, at);
                                    case List<?> items ->
                                            items.stream()
                                                    .map(String::valueOf)
                                                    .collect(Collectors.joining(", "));
                                    default -> value;
                                });
        return sentence(code.name(), values.toArray());
    }

    String sentence(String key, Object... values) {
        return TEXTS.get(language, key, values);
    }

    /// Returns a sentence for each benefit that the remaining items lose.
    List<String> reasons(@Nullable Repricing repricing) {
        if (repricing == null) {
            return List.of();
        }
        List<String> sentences = new ArrayList<>();
        if (repricing.savings() != null) {
            repricing
                    .savings()
                    .forEach(it ->
                            sentences.add(
                                    sentence(
                                            "order.namedSavingLost",
                                            it.name().in(language),
                                            money(it.amount()))));
        } else if (repricing.savingLost() > 0) {
            sentences.add(sentence("order.savingLost", money(repricing.savingLost())));
        }
        if (repricing.promoCodeDiscount() != null) {
            sentences.add(
                    sentence("order.promoCodeDiscountLost", money(repricing.promoCodeDiscount())));
        } else if (repricing.promoCodeLost() > 0) {
            sentences.add(sentence("order.promoCodeLost", money(repricing.promoCodeLost())));
        }
        if (repricing.deliveryAdded() > 0) {
            sentences.add(sentence("order.deliveryAdded", money(repricing.deliveryAdded())));
        }
        return List.copyOf(sentences);
    }

    /// Says what a requested return will refund, and why that is less than its price.
    String expectedRefund(@Nullable Long refund, @Nullable Repricing repricing) {
        if (refund == null) {
            return sentence("withdrawal.refundUnknown");
        }
        return withRepricing(
                refund == 0 && repricing != null
                        ? sentence("withdrawal.noRefund")
                        : sentence("withdrawal.refund", money(refund)),
                repricing);
    }

    /// Like [#expectedRefund], for wine that has not left the shop.
    String refundWithoutReturn(@Nullable Long refund, @Nullable Repricing repricing) {
        var noReturn = sentence("withdrawal.inShop");
        return refund == null
                ? noReturn
                : withRepricing(
                        noReturn + " " + sentence("withdrawal.expected", money(refund)), repricing);
    }

    private String withRepricing(String text, @Nullable Repricing repricing) {
        List<String> sentences = new ArrayList<>(List.of(text));
        if (repricing != null) {
            sentences.add(sentence("order.repriced", money(repricing.total())));
            sentences.addAll(reasons(repricing));
        }
        return String.join(" ", sentences);
    }

    String of(LocalizedText text) {
        return WineTitles.withLocalSize(text.in(language), language);
    }

    /// Formats Korean won as the storefront does, because these texts appear next to its own.
    String money(long amount) {
        return currency.currency().getCurrencyCode().equals("KRW")
                ? sentence("won", amount)
                : currency.format(amount, language.locale());
    }

    /// The time of day, with its date if that is not the date of `now`.
    String time(Instant at, Instant now) {
        boolean today = at.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        return TEXTS.datePattern(language, today ? "time.today" : "time.otherDay")
                .format(at.atZone(zone));
    }
}
