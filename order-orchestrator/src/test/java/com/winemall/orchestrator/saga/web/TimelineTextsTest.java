package com.winemall.orchestrator.saga.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.settings.language.ShopCurrency;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TimelineTextsTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");
    private static final ShopCurrency WON = new ShopCurrency(Currency.getInstance("KRW"));

    private final TimelineTexts english = new TimelineTexts(Language.ENGLISH, SEOUL, WON);
    private final TimelineTexts korean = new TimelineTexts(Language.KOREAN, SEOUL, WON);

    @Test
    void a_time_is_in_the_zone_of_the_shop_and_has_a_date_only_if_it_is_another_day() {
        var now = Instant.parse("2026-03-01T14:00:00Z");
        var today = Instant.parse("2026-03-01T14:05:59Z");
        var tomorrow = Instant.parse("2026-03-01T15:05:00Z");

        assertThat(english.time(today, now)).isEqualTo("23:05 KST");
        assertThat(english.time(tomorrow, now)).isEqualTo("2 March, 00:05 KST");
        assertThat(korean.time(today, now)).isEqualTo("오후 11:05");
        assertThat(korean.time(tomorrow, now)).isEqualTo("3월 2일 오전 12:05");
    }

    @Test
    void amounts_are_in_the_currency_of_the_shop() {
        var code = TimelineCode.PAYMENT_CAPTURED;
        var data = code.data(55_000L);
        var inEuros =
                new TimelineTexts(
                        Language.ENGLISH, SEOUL, new ShopCurrency(Currency.getInstance("EUR")));

        assertThat(english.sentence(code, data, Instant.EPOCH)).isEqualTo("You paid 55,000 won.");
        assertThat(korean.sentence(code, data, Instant.EPOCH)).isEqualTo("55,000원을 결제했습니다.");
        assertThat(inEuros.sentence(code, data, Instant.EPOCH)).isEqualTo("You paid €550.00.");
    }

    @Test
    void a_lost_discount_has_its_name_and_the_amount_that_the_order_showed() {
        var savings = List.of(new NamedSaving(LocalizedText.of("Any twelve"), 24_000));

        assertThat(english.reasons(new Repricing(8_000, 3_000, 0, savings, 9_000L)))
                .containsExactly(
                        "They no longer qualify for “Any twelve”, which saved you 24,000 won on this order.",
                        "They no longer meet the minimum for your promo code, which saved you 9,000 won on this order.");
    }

    @Test
    void only_the_benefits_that_were_lost_are_given_as_reasons() {
        assertThat(english.reasons(new Repricing(18_000, 0, 0)))
                .containsExactly(
                        "They no longer qualify for an automatic discount or a mixed case price (18,000 won).");
        assertThat(english.reasons(new Repricing(0, 9_000, 3_000)))
                .containsExactly(
                        "They no longer meet the minimum for your promo code (9,000 won).",
                        "They no longer qualify for free delivery (3,000 won).");
    }

    @Test
    void a_return_is_promised_only_the_refund_that_it_will_get() {
        assertThat(english.expectedRefund(20_000L, null))
                .isEqualTo("We will refund 20,000 won once we receive the wine.");
        assertThat(english.expectedRefund(0L, new Repricing(18_000, 0, 0)))
                .startsWith("This return alone would refund nothing")
                .endsWith("an automatic discount or a mixed case price (18,000 won).");
    }

    @Test
    void wine_that_is_still_in_the_shop_is_refunded_without_a_return() {
        assertThat(english.refundWithoutReturn(null, null))
                .isEqualTo("You have nothing to send back.");
        assertThat(english.refundWithoutReturn(2_000L, new Repricing(18_000, 0, 0)))
                .startsWith("You have nothing to send back. Your expected refund is 2,000 won.")
                .endsWith("an automatic discount or a mixed case price (18,000 won).");
    }

    /// [Timeline] puts the sentences of the excluded codes together from several texts.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "CANCELLATION_REQUESTED",
                "ORDER_PARTIALLY_CANCELLED",
                "STOCK_REJECTED",
                "PROMO_CODE_REJECTED"
            })
    void every_code_has_a_sentence(TimelineCode code) {
        assertThat(english.sentence(code.name(), 1, 1, 1)).isNotBlank().doesNotContain("{");
    }

    @ParameterizedTest
    @EnumSource
    void every_reason_has_a_sentence_and_an_advice(CancelReason reason) {
        for (var texts : Stream.of(english, korean).toList()) {
            assertThat(texts.sentence("reason." + reason)).endsWith(".");
            assertThat(texts.sentence("advice." + reason)).endsWith(".");
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_coupon_problem_has_a_sentence(PromoCodeProblem problem) {
        assertThat(english.sentence("coupon." + problem)).endsWith(".");
        assertThat(korean.sentence("coupon." + problem)).endsWith(".");
    }
}
