package com.winemall.product.photos;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhotoAddressesTest {

    @Test
    void a_cell_is_split_only_where_an_address_begins() {
        assertThat(
                        PhotoAddresses.in(
                                "https://a.example/w_800,h_600/1.jpg, https://a.example/Les Pies.jpg\nhttp://a.example/3.jpg|//a.example/4.jpg"))
                .containsExactly(
                        "https://a.example/w_800,h_600/1.jpg",
                        "https://a.example/Les Pies.jpg",
                        "http://a.example/3.jpg",
                        "//a.example/4.jpg");
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.example/Rosé 100%.jpg?v=1, https://a.example/Ros%C3%A9%20100%25.jpg?v=1",
        "HTTPS://a.example/Les%20Pies.jpg, https://a.example/Les%20Pies.jpg",
        "//a.example/1.jpg, https://a.example/1.jpg",
        "pies.jpg,",
        "ftp://a.example/1.jpg,",
        "https://,"
    })
    void an_address_is_read_as_a_browser_reads_it(String written, URI expected) {
        assertThat(PhotoAddresses.parse(written).orElse(null)).isEqualTo(expected);
    }
}
