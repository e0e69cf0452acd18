package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

import javax.imageio.ImageIO;

/// What search engines and messengers read, which run no scripts.
@FakeShopTest
@Tag("slow")
class CrawlersIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern PRODUCT = Pattern.compile("ld\\+json\">(.*?)</script>");

    private final List<String> added = new ArrayList<>();
    private final FakeShop shop;
    private final String address;

    CrawlersIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://127.0.0.1:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @AfterEach
    void remove_the_added_wines() {
        added.forEach(shop.wines::remove);
    }

    @Test
    void a_wine_has_its_title_picture_price_and_availability() {
        var path = wineLikeAlmaviva(Map.of());

        var page = described(path + "?utm_source=kakao");

        assertThat(page)
                .containsOnlyOnce("<title>")
                .contains(
                        "<title>비냐 알마비바 2020 – Test &quot;Cellar&quot;</title>",
                        "<meta name=\"description\" content=\"안데스 산기슭",
                        "\"og:url\" content=\"" + address + path + "\"",
                        "\"og:image\" content=\"" + address + "/bottles/red.png\"")
                .doesNotContain("noindex");
        assertThat(product(page).path("offers"))
                .isEqualTo(
                        JsonMapper.shared()
                                .valueToTree(
                                        Map.of(
                                                "@type", "Offer",
                                                "price", "250000",
                                                "priceCurrency", "KRW",
                                                "availability", "https://schema.org/InStock",
                                                "url", address + path)));
    }

    @Test
    void a_bottle_has_the_merchants_sku_and_its_barcode() {
        var path = wineLikeAlmaviva(Map.of("sku", "ALM-20", "barcode", "4006381333931"));

        var product = product(described(path));

        assertThat(product.path("sku").asString()).isEqualTo("ALM-20");
        assertThat(product.path("gtin").asString()).isEqualTo("4006381333931");
    }

    @Test
    void a_case_does_not_have_the_barcode_of_its_bottles() {
        var path = wineLikeAlmaviva(Map.of("packSize", 6, "barcode", "4006381333931"));

        assertThat(product(described(path)).has("gtin")).isFalse();
    }

    @Test
    void the_merchants_photo_is_shown_and_texts_cannot_become_html() {
        var name = "\"></title></script><img src=x>$1";
        var photo = "/api/products/1/photo/abc";

        var page =
                described(
                        wineLikeAlmaviva(Map.of("titleKo", name, "photo", photo, "available", 0)));

        assertThat(page).doesNotContain("<img").contains("content=\"" + address + photo + "\"");
        assertThat(product(page).path("name").asString()).isEqualTo(name);
        assertThat(product(page).at("/offers/availability").asString()).endsWith("/OutOfStock");
    }

    @Test
    void a_wine_whose_bottles_are_all_in_a_release_has_the_offer_of_that_release() {
        var path = wineLikeAlmaviva(Map.of("available", 0));
        shop.releases
                .events
                .get("open")
                .putAll(
                        Map.of(
                                "productId",
                                path.substring(path.lastIndexOf('/') + 1),
                                "price",
                                777_000));

        var offer = product(described(path)).path("offers");

        assertThat(offer.path("price").asString()).isEqualTo("777000");
        assertThat(offer.path("availability").asString()).endsWith("/LimitedAvailability");
    }

    @Test
    void the_preview_of_a_release_begins_with_its_date_and_its_price() {
        shop.releases
                .events
                .get("before")
                .putAll(Map.of("startsAt", "2099-12-04T05:00:00Z", "price", 777_000));

        assertThat(described("/events/before"))
                .contains("\"og:description\" content=\"12월 4일 (금) 14:00 · 777,000원 · ");
    }

    @Test
    void the_picture_in_a_mail_is_the_present_photo_or_else_a_drawn_bottle() throws Exception {
        var photo = "/api/products/1/photo/abc";

        assertThat(pictureOf(wineLikeAlmaviva(Map.of("photo", photo)))).isEqualTo(photo);
        assertThat(pictureOf(wineLikeAlmaviva(Map.of("type", "WHITE"))))
                .isEqualTo("/bottles/white.png");
        assertThat(pictureOf("/products/" + FakeShop.FAILING)).isEqualTo("/bottles/red.png");
    }

    @Test
    void the_substitute_for_a_picture_that_could_not_be_read_is_not_stored() throws Exception {
        var answer = get("/products/" + FakeShop.FAILING + "/picture", BodyHandlers.discarding());

        assertThat(answer.headers().firstValue("Cache-Control")).contains("no-store");
    }

    private String pictureOf(String wine) throws Exception {
        var answer = get(wine + "/picture", BodyHandlers.discarding());
        assertThat(answer.statusCode()).isEqualTo(302);
        return answer.headers().firstValue("Location").orElseThrow();
    }

    @Test
    void a_release_has_its_wine() {
        var page = described("/events/open");

        assertThat(page)
                .contains("<title>베가 시실리아 우니코 2011 한정 판매 – Test &quot;Cellar&quot;</title>");
        assertThat(product(page).at("/offers/availability").asString())
                .endsWith("/LimitedAvailability");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/products/1", "/products/countries", "/products/a%20b", "/events/none"})
    void an_unknown_wine_or_release_is_a_page_with_status_404(String path) {
        var page = answer(path, 404);

        assertThat(page).contains("noindex", "<script type=\"module\"");
    }

    @Test
    void a_wine_is_not_called_unknown_while_its_service_fails() throws Exception {
        var page = get("/products/" + FakeShop.FAILING, BodyHandlers.ofString());

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body())
                .contains("<title>Test &quot;Cellar&quot;</title>")
                .doesNotContain("noindex");
    }

    @Test
    void only_public_pages_are_for_search_engines() {
        assertThat(answer("/", 200))
                .contains("<title>와인 – Test &quot;Cellar&quot;</title>", "og:description");
        assertThat(answer("/terms", 200)).contains("<title>이용약관 – Test &quot;Cellar&quot;</title>");
        assertThat(answer("/orders", 200)).contains("noindex");
        assertThat(answer("/console", 200)).contains("noindex");
    }

    @Test
    void the_page_of_an_archived_wine_opens_but_is_not_for_search_engines() {
        var archived = wineLikeAlmaviva(Map.of("status", "ARCHIVED", "forSale", false));

        assertThat(answer(archived, 200)).contains("noindex").doesNotContain("schema.org");
    }

    @Test
    void the_sitemap_has_all_wines_that_are_for_sale() {
        var offSale = wineLikeAlmaviva(Map.of("forSale", false));
        for (int i = 0; i < 100; i++) {
            wineLikeAlmaviva(Map.of());
        }
        var onSecondPage = wineLikeAlmaviva(Map.of());

        assertThat(answer("/robots.txt", 200)).contains("Sitemap: " + address + "/sitemap.xml\n");
        assertThat(answer("/sitemap.xml", 200))
                .contains("<loc>" + address + "/</loc>", "/events/open<", onSecondPage + "<")
                .containsOnlyOnce(FakeShop.ALMAVIVA)
                .doesNotContain(offSale, "/events/closed", "/orders", "{id}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"red", "white", "rose", "sparkling", "dessert", "fortified"})
    void each_type_of_wine_has_a_picture(String type) throws Exception {
        var png = get("/bottles/" + type + ".png", BodyHandlers.ofByteArray());

        assertThat(ImageIO.read(new ByteArrayInputStream(png.body())).getWidth()).isEqualTo(1200);
    }

    private String wineLikeAlmaviva(Map<String, Object> special) {
        var id = UUID.randomUUID().toString();
        var wine = new HashMap<>(shop.wines.get(FakeShop.ALMAVIVA));
        wine.putAll(special);
        wine.put("id", id);
        shop.wines.put(id, wine);
        added.add(id);
        return "/products/" + id;
    }

    /// On a busy machine the first call of a service may take longer than a page waits.
    private String described(String path) {
        return await().atMost(Duration.ofSeconds(30))
                .until(() -> get(path, BodyHandlers.ofString()).body(), PRODUCT.asPredicate());
    }

    private String answer(String path, int status) {
        return await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> get(path, BodyHandlers.ofString()),
                        page -> page.statusCode() == status)
                .body();
    }

    private static JsonNode product(String page) {
        return JsonMapper.shared()
                .readTree(PRODUCT.matcher(page).results().findFirst().orElseThrow().group(1));
    }

    private <T> HttpResponse<T> get(String path, BodyHandler<T> body) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(address + path))
                        .header("Accept", "text/html")
                        .build(),
                body);
    }
}
