package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.Language;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.language.Languages;
import com.winemall.settings.sections.CustomerLimits;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.settings.sections.Opening;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class InitialSettingsTest {

    private static final ShopSettings FRENCH =
            InitialSettings.of(
                    Map.of(
                            "winemall.shop.country", "FR",
                            "winemall.merchant.name", "Cave SARL",
                            "winemall.merchant.address", "1 rue X, Paris",
                            "winemall.merchant.phone", "01",
                            "winemall.merchant.email", "cave@example.test",
                            "winemall.fulfilment.delivery-cost", "900"));

    @Test
    void an_existing_shop_is_open_and_has_the_values_of_its_properties() {
        assertThat(FRENCH.opening().open()).isTrue();
        assertThat(FRENCH.branding().name()).isEqualTo("Cave SARL");
        assertThat(FRENCH.region().withdrawalDays()).isEqualTo(14);
        assertThat(FRENCH.delivery())
                .isEqualTo(new DeliveryOffer(true, 900, null, null, false, List.of(), List.of()));
    }

    @Test
    void a_shop_without_a_seller_is_not_open_yet() {
        assertThat(InitialSettings.of(Map.of()).opening().open()).isFalse();
    }

    @Test
    void pick_up_or_delivery_is_required() {
        assertThatThrownBy(
                        () -> InitialSettings.of(Map.of("winemall.fulfilment.delivery", "false")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("needs pickup or delivery");
        assertThatThrownBy(() -> InitialSettings.of(Map.of("winemall.fulfilment.pickup", "true")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("winemall.fulfilment.stores");
    }

    @Test
    void a_saved_section_replaces_its_initial_value_and_no_other() {
        var free = new DeliveryOffer(true, 0, null, null, false, List.of("FR"), List.of());
        var saved =
                """
                {"version":3,"branding":null,
                 "delivery":{"offered":true,"cost":0,"freeFrom":null,"countries":["FR"],"zones":[]}}
                """;

        var settings = SavedSettings.read(saved, FRENCH);

        assertThat(settings.version()).isEqualTo(3);
        assertThat(settings)
                .usingRecursiveComparison()
                .ignoringFields("version")
                .isEqualTo(FRENCH.with(free));
    }

    @Test
    void a_setting_has_its_declared_value_unless_a_property_replaces_it() {
        var settings = InitialSettings.of(Map.of("winemall.orders.unpaid.pause", "5s"));

        assertThat(settings.limits())
                .extracting(CustomerLimits::bottlesMax, CustomerLimits::pause)
                .containsExactly(24, Duration.ofSeconds(5));
    }

    @Test
    void a_property_below_the_least_number_stops_the_start() {
        assertThatThrownBy(() -> InitialSettings.of(Map.of("winemall.backorders.units-max", "0")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("winemall.backorders.units-max is too small");
    }

    @Test
    void an_older_section_keeps_values_outside_the_bounds_and_gets_the_fields_that_it_lacks() {
        var saved =
                """
                {"version":3,"limits":{"bottlesMax":200000,"pause":"PT1S","unknown":1}}
                """;

        assertThat(SavedSettings.read(saved, FRENCH).limits())
                .extracting(
                        CustomerLimits::bottlesMax,
                        CustomerLimits::pause,
                        CustomerLimits::backorderUnitsMax)
                .containsExactly(200_000, Duration.ofSeconds(1), 12);
    }

    @Test
    void a_value_that_the_merchant_has_cleared_does_not_return_to_its_property() {
        var saved =
                """
                {"version":3,"merchant":{"phone":null}}
                """;

        assertThat(SavedSettings.read(saved, FRENCH).merchant().phone()).isNull();
    }

    @Test
    void a_derived_value_is_built_again_only_after_a_change() {
        var settings = new AtomicReference<>(FRENCH);
        CurrentSettings current = settings::get;
        var derived = current.derive(it -> List.of(it.opening().open()));
        var first = derived.get();

        assertThat(derived.get()).isSameAs(first);
        settings.set(FRENCH.with(new Opening(false)));
        assertThat(derived.get()).containsExactly(false);
    }

    @Test
    void the_languages_follow_the_country_until_the_merchant_chooses() {
        assertThat(FRENCH.offeredLanguages()).containsExactly(Language.of("fr"), Language.ENGLISH);
        assertThat(InitialSettings.of(Map.of()).offeredLanguages())
                .containsExactly(Language.KOREAN, Language.ENGLISH);
        assertThat(InitialSettings.of(Map.of("winemall.shop.country", "IE")).offeredLanguages())
                .containsExactly(Language.ENGLISH);
        assertThat(
                        InitialSettings.of(Map.of("winemall.shop.languages", "en,fr"))
                                .offeredLanguages())
                .containsExactly(Language.ENGLISH, Language.of("fr"));
    }

    @Test
    void german_is_proposed_but_does_not_replace_english_until_the_merchant_chooses_it() {
        for (var country : List.of("DE", "AT")) {
            var shop = InitialSettings.of(Map.of("winemall.shop.country", country));

            assertThat(Languages.ofCountry(country)).isEqualTo(Language.of("de"));
            assertThat(shop.offeredLanguages()).containsExactly(Language.ENGLISH);
        }
    }

    @Test
    void a_reader_whose_language_is_not_offered_gets_the_main_one() {
        assertThat(FRENCH.languageFor(Language.KOREAN)).isEqualTo(Language.of("fr"));
        assertThat(FRENCH.languageFor(Language.ENGLISH)).isEqualTo(Language.ENGLISH);
    }

    @Test
    void a_language_without_message_files_stops_the_start() {
        assertThatThrownBy(() -> InitialSettings.of(Map.of("winemall.shop.languages", "la")))
                .isInstanceOf(InvalidSettingException.class);
    }
}
