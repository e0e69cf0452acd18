package com.winemall.notification.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.TimeOfDay;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.TestSettings;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class ValueFormatterTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    private final ValueFormatter korean =
            new ValueFormatter(Language.KOREAN, SEOUL, TestSettings.WON);
    private final ValueFormatter english =
            new ValueFormatter(Language.ENGLISH, SEOUL, TestSettings.WON);

    @Test
    void money_has_thousands_separators() {
        assertThat(korean.format(new Amount(1_250_000))).isEqualTo("1,250,000원");
        assertThat(korean.format(new Amount(0))).isEqualTo("0원");
        assertThat(english.format(new Amount(1_250_000))).isEqualTo("₩1,250,000");
        assertThat(english.format(new Amount(999))).isEqualTo("₩999");
    }

    @Test
    void a_time_is_in_the_shops_zone_with_its_name() {
        var afternoon = Instant.parse("2026-03-05T05:05:37Z");

        assertThat(korean.format(afternoon)).isEqualTo("2026년 3월 5일 (목) 14:05 (대한민국 표준시)");
        assertThat(english.format(afternoon))
                .isEqualTo("Thursday, 5 March 2026, 14:05 (Korean Standard Time)");
    }

    @Test
    void an_evening_in_london_is_the_next_morning_in_seoul() {
        var newYear = Instant.parse("2025-12-31T15:00:59Z");

        assertThat(korean.format(newYear)).isEqualTo("2026년 1월 1일 (목) 00:00 (대한민국 표준시)");
        assertThat(english.format(newYear))
                .isEqualTo("Thursday, 1 January 2026, 00:00 (Korean Standard Time)");
    }

    @Test
    void a_time_of_day_has_no_date() {
        var soon = new TimeOfDay(Instant.parse("2026-03-05T05:05:37Z"));

        assertThat(korean.format(soon)).isEqualTo("14:05");
        assertThat(english.format(soon)).isEqualTo("14:05");
    }

    @Test
    void another_zone_is_named_as_well() {
        var summer =
                new ValueFormatter(Language.ENGLISH, ZoneId.of("Europe/Paris"), TestSettings.WON);

        assertThat(summer.format(Instant.parse("2026-07-01T10:00:00Z")))
                .isEqualTo("Wednesday, 1 July 2026, 12:00 (Central European Summer Time)");
    }

    @Test
    void numbers_have_thousands_separators() {
        assertThat(korean.format(1200)).isEqualTo("1,200");
    }

    @Test
    void an_enum_constant_becomes_its_sentence() {
        assertThat(korean.format(CancelReason.CUSTOMER_REQUEST))
                .isEqualTo("고객님의 요청에 따라 주문을 취소하였습니다.");
        assertThat(english.format(CancelReason.CUSTOMER_REQUEST))
                .isEqualTo("The order was cancelled at your request.");
    }

    @Test
    void a_constant_without_a_sentence_is_not_shown_to_customers() {
        assertThatThrownBy(() -> english.format(EmailStatus.SENT))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no sentence for EmailStatus.SENT");
    }
}
