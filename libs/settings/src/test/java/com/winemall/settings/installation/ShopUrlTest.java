package com.winemall.settings.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShopUrlTest {

    @ParameterizedTest
    @CsvSource({
        "https://Shop.Example/,     https://shop.example",
        "https://shop.example:443,  https://shop.example",
        "http://shop.example:80,    http://shop.example",
        "http://shop.example:443,   http://shop.example:443",
        "https://[::1]:8443,        https://[::1]:8443"
    })
    void the_url_is_written_as_a_browser_writes_an_origin(String configured, String origin) {
        assertThat(new ShopUrl(configured).base()).hasToString(origin);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop.example",
                "ftp://shop.example",
                "https://shop.example/wine",
                "https://kim@shop.example",
                "https://shop..example"
            })
    void anything_but_an_origin_is_rejected(String configured) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ShopUrl(configured))
                .withMessageStartingWith("winemall.shop.url");
    }

    @Test
    void without_a_url_links_lead_to_the_gateway_on_this_machine() {
        var unset = new ShopUrl("");

        assertThat(unset.configured()).isEmpty();
        assertThat(unset.base()).hasToString("http://localhost:8080");
    }

    @Test
    void a_url_that_is_set_allows_no_other_origin() {
        var url = new ShopUrl("https://Shop.example:443/");

        assertThat(url.allows("https://shop.example")).isTrue();
        assertThat(url.allows("https://other.example")).isFalse();
        assertThat(new ShopUrl("").allows("https://other.example")).isTrue();
    }
}
