package com.winemall.settings.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShopCurrencyTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "KRW | ko | 45,000원",
                "KRW | en | ₩45,000",
                "EUR | en | €450.00",
                "EUR | ko | €450.00",
                "GBP | en | £450.00",
                "HUF | en | HUF450.00",
                "ISK | en | ISK45,000",
                "JPY | en | ¥45,000"
            })
    void an_amount_is_a_whole_number_of_the_smallest_unit(
            String currency, String language, String text) {
        var shop = new ShopCurrency(Currency.getInstance(currency));

        assertThat(shop.format(45_000, Locale.forLanguageTag(language))).isEqualTo(text);
    }
}
