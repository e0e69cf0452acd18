package com.winemall.gateway.frontend.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.frontend.shop.ShopView.PriceNote;
import com.winemall.settings.InitialSettings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceNoteTest {

    @ParameterizedTest
    @CsvSource({"19, 690, true, true", "0, 690, false, true", "19, 0, true, false"})
    void a_price_mentions_only_what_the_shop_charges(
            String vatPercent, String deliveryCost, boolean includesVat, boolean plusDelivery) {
        var settings =
                InitialSettings.of(
                        Map.of(
                                "winemall.shop.vat-percent", vatPercent,
                                "winemall.fulfilment.delivery-cost", deliveryCost));

        assertThat(PriceNote.of(settings)).isEqualTo(new PriceNote(includesVat, plusDelivery));
    }
}
