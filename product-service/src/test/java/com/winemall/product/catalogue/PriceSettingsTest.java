package com.winemall.product.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.law.ConsumerLaw;
import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceSettingsTest {

    @ParameterizedTest
    @CsvSource({"FR,,30", "KR,,20", "FR,P45D,45"})
    void the_period_of_a_price_cut_follows_the_country_unless_it_is_set(
            String country, Duration set, long days) {
        var law = new ConsumerLaw(country, ZoneOffset.UTC, 0);

        assertThat(new ProductQueryRepository.PriceSettings(set).periodUnder(law)).hasDays(days);
    }
}
