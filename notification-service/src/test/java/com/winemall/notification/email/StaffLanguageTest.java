package com.winemall.notification.email;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StaffLanguageTest {

    private static final ShopSettings FRENCH_SHOP =
            InitialSettings.of(Map.of("winemall.shop.country", "FR"));

    @Test
    void staff_get_emails_in_the_main_language_of_the_shop() {
        var settings = TestSettings.with(Map.of());

        assertThat(settings.staffLanguageIn(TestSettings.KOREAN_SHOP)).isEqualTo(Language.KOREAN);
        assertThat(settings.staffLanguageIn(FRENCH_SHOP)).isEqualTo(Language.of("fr"));
    }

    @Test
    void a_language_that_is_set_applies_in_any_country() {
        var settings = TestSettings.with(Map.of("staff-language", "ko"));

        assertThat(settings.staffLanguageIn(FRENCH_SHOP)).isEqualTo(Language.KOREAN);
    }
}
