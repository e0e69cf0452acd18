package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.Tokens;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.TestPropertySource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

@FakeShopTest
@TestPropertySource(properties = "winemall.shop.adult-check=ACCESS")
@Tag("slow")
class AdultsOnlyCrawlersIT {

    private final String address;

    AdultsOnlyCrawlersIT(FakeShop shop, @LocalServerPort int port) {
        shop.open();
        this.address = "http://127.0.0.1:" + port;
    }

    @Test
    void where_only_adults_see_wines_no_document_tells_of_them() throws Exception {
        assertThat(get("/products/" + FakeShop.ALMAVIVA)).contains("noindex").doesNotContain("og:");
        assertThat(get("/events/open")).contains("noindex").doesNotContain("og:");
        assertThat(get("/sitemap.xml")).contains("/terms").doesNotContain("/products/", "/events/");
    }

    @Test
    void only_adults_get_a_release_with_its_document() throws Exception {
        var adults = get("/events/open", "Cookie", "access=" + Tokens.ofAnAdult("kim"));
        var others = get("/events/open", "Cookie", "access=" + Tokens.of("lee"));
        var visitors = get("/events/open");

        assertThat(PageRoutesIT.answersIn(adults).propertyNames())
                .contains("/api/events/open")
                .hasSize(5);
        assertThat(PageRoutesIT.answersIn(others).propertyNames())
                .containsExactly("/api/closure", "/api/fulfilment", "/api/stores");
        assertThat(PageRoutesIT.answersIn(visitors).propertyNames())
                .containsExactly("/api/closure", "/api/fulfilment");
    }

    private String get(String path) throws Exception {
        return get(path, "Accept", "*/*");
    }

    private String get(String path, String header, String value) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(URI.create(address + path))
                            .header(header, value)
                            .build();
            return http.send(request, BodyHandlers.ofString()).body();
        }
    }
}
