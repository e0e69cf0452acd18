package com.winemall.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.sections.ShopRegion;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceNoteTest {

    @ParameterizedTest
    @CsvSource({"19, 690, true, true", "0, 690, false, true", "19, 0, true, false"})
    void a_price_mentions_only_what_the_shop_charges(
            String vatPercent, String deliveryCost, boolean includesVat, boolean plusDelivery) {
        assertThat(noteIn("DE", vatPercent, deliveryCost))
                .isEqualTo(new PriceNote(includesVat, plusDelivery));
    }

    @Test
    void there_is_no_note_outside_the_eu() {
        assertThat(noteIn("CH", "8", "690")).isNull();
    }

    private static @Nullable PriceNote noteIn(String country, String vat, String deliveryCost) {
        var settings =
                InitialSettings.of(
                        Map.of(
                                "winemall.shop.vat-percent", vat,
                                "winemall.fulfilment.delivery-cost", deliveryCost));
        var region =
                new ShopRegion(
                        country, ZoneId.of("Europe/Berlin"), Currency.getInstance("EUR"), 14);
        return PriceNote.of(settings.with(region));
    }
}
