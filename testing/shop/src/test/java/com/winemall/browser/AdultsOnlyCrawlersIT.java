package com.winemall.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Sale;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.Wine;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ShopTest
@Tag("slow")
class AdultsOnlyCrawlersIT {

    private final Shop shop;
    private final String address;
    private Wine wine;
    private Sale release;

    AdultsOnlyCrawlersIT(Shop shop) {
        this.shop = shop;
        this.address = shop.url().toString();
    }

    @BeforeEach
    void show_wines_only_to_adults() {
        var merchant = shop.merchant();
        wine = merchant.addWine(6);
        release = merchant.openSale(wine, 6, Map.of());
        merchant.changeAccess("age", age -> age.put("adultCheck", "ACCESS"));
    }

    @Test
    void where_only_adults_see_wines_no_document_mentions_them() throws Exception {
        assertThat(get("/products/" + wine.id())).contains("noindex").doesNotContain("og:");
        assertThat(get("/sales/" + release.id())).contains("noindex").doesNotContain("og:");
        assertThat(get("/sitemap.xml")).contains("/terms").doesNotContain("/products/", "/sales/");
    }

    @Test
    void only_adults_get_a_release_with_its_document() throws Exception {
        var adult = shop.newShopper();

        var adults = get("/sales/" + release.id(), "Cookie", "access=" + adult.login().token());
        var others =
                get(
                        "/sales/" + release.id(),
                        "Cookie",
                        "access=" + ShoppingTest.signUp(shop).token());
        var visitors = get("/sales/" + release.id());

        assertThat(PageRoutesIT.preloadedResponsesIn(adults).propertyNames())
                .contains(release.path(), release.path() + "/story")
                .hasSize(6);
        assertThat(PageRoutesIT.preloadedResponsesIn(others).propertyNames())
                .containsExactly("/api/fulfilment", "/api/holiday", "/api/stores");
        assertThat(PageRoutesIT.preloadedResponsesIn(visitors).propertyNames())
                .containsExactly("/api/fulfilment", "/api/holiday");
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
