package com.winemall.settings.sections;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.law.ConsumerLaw;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class MerchantTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");
    private static final ConsumerLaw KOREAN = new ConsumerLaw("KR", SEOUL, 0);
    private static final ConsumerLaw FRENCH = new ConsumerLaw("FR", ZoneId.of("Europe/Paris"), 0);

    @Test
    void all_missing_particulars_are_named() {
        var merchant = new Merchant("Wine", null, "1 Street", "", "a@b.example", "123", null);

        assertThat(merchant.missing(KOREAN))
                .containsExactly("phone", "representative", "mailOrderNumber");
    }

    @Test
    void abroad_no_korean_registrations_are_needed() {
        var merchant = new Merchant("Vin", null, "1 rue", "01", "a@b.example", null, null);

        assertThat(merchant.missing(FRENCH)).isEmpty();
        assertThat(merchant.missing(KOREAN)).isNotEmpty();
    }

    @Test
    void customers_can_withdraw_for_as_long_as_the_law_of_the_country_says() {
        assertThat(KOREAN.withdrawalDays()).isEqualTo(7);
        assertThat(FRENCH.withdrawalDays()).isEqualTo(14);
        // 23:30 on 24 December in Seoul: the last day is 31 December.
        assertThat(KOREAN.withdrawalEnd(Instant.parse("2026-12-24T14:30:00Z")))
                .isEqualTo(Instant.parse("2026-12-31T15:00:00Z"));
        assertThat(new ConsumerLaw("KR", SEOUL, 30).withdrawalDays()).isEqualTo(30);
    }
}
