package com.winemall.browser;

import static com.winemall.browser.ShoppingTest.pageOf;
import static com.winemall.shop.Merchant.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.shop.FailingWine;
import com.winemall.shop.Merchant;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.Wine;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What search engines and messengers read, which run no scripts.
@ShopTest
@Tag("slow")
class CrawlersIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern PRODUCT = Pattern.compile("ld\\+json\">(.*?)</script>");
    private static final Map<String, ?> ALMAVIVA =
            Map.of(
                    "producerKo",
                    "비냐 알마비바",
                    "nameKo",
                    "알마비바",
                    "vintage",
                    2020,
                    "price",
                    250_000,
                    "descriptionKo",
                    "안데스 산기슭 자갈밭에서 자랐습니다.");

    private final Shop shop;
    private final Merchant merchant;
    private final String address;

    CrawlersIT(Shop shop) {
        this.shop = shop;
        this.merchant = shop.merchant();
        this.address = shop.url().toString();
    }

    @BeforeEach
    void give_the_shop_a_name_that_has_to_be_escaped() {
        merchant.changeSettings("branding", branding -> branding.put("name", "Test \"Cellar\""));
        shop.caches().refreshGateway();
    }

    @Test
    void a_wine_has_its_title_picture_price_and_availability() {
        var path = pageOf(wineLikeAlmaviva(7, Map.of()));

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
        var path = pageOf(wineWithCodes(Map.of("sku", "ALM-20", "barcode", "4006381333931")));

        var product = product(described(path));

        assertThat(product.path("sku").asString()).isEqualTo("ALM-20");
        assertThat(product.path("gtin").asString()).isEqualTo("4006381333931");
    }

    @Test
    void a_barcode_that_was_imported_with_a_wrong_check_digit_is_not_published() throws Exception {
        var wine = wineWithCodes(Map.of());
        var request =
                HttpRequest.newBuilder(URI.create(address + "/api/products/imports"))
                        .header("Authorization", "Bearer " + merchant.login().token())
                        .header("Content-Type", "text/csv")
                        .POST(
                                BodyPublishers.ofString(
                                        "id,barcode\n" + wine.id() + ",4006381333932"));
        assertThat(HTTP.send(request.build(), BodyHandlers.ofString()).body())
                .contains("check digit");
        assertThat(merchant.read(wine.path()).path("barcode").asString())
                .isEqualTo("4006381333932");

        assertThat(product(described(pageOf(wine))).has("gtin")).isFalse();
    }

    @Test
    void an_in_store_number_is_not_published_and_a_upc_e_is_published_as_its_upc_a() {
        var inStore = pageOf(wineWithCodes(Map.of("barcode", "2093411789716")));
        var upcE = pageOf(wineWithCodes(Map.of("barcode", "04252614")));

        assertThat(product(described(inStore)).has("gtin")).isFalse();
        assertThat(product(described(upcE)).path("gtin").asString()).isEqualTo("042100005264");
    }

    @Test
    void a_case_does_not_have_the_barcode_of_its_bottles() {
        var path = pageOf(wineWithCodes(Map.of("packSize", 6, "barcode", "4006381333931")));

        assertThat(product(described(path)).has("gtin")).isFalse();
    }

    @Test
    void the_merchants_photo_is_shown_and_texts_cannot_become_html() throws Exception {
        var name = "\"></title></script><img src=x>$1";
        var wine = wineLikeAlmaviva(0, Map.of("nameKo", name));
        var photo = addPhoto(wine);

        var page = described(pageOf(wine));

        assertThat(page).doesNotContain("<img").contains("content=\"" + address + photo + "\"");
        assertThat(product(page).path("name").asString()).isEqualTo("비냐 알마비바 " + name + " 2020");
        assertThat(product(page).at("/offers/availability").asString()).endsWith("/OutOfStock");
    }

    @Test
    void a_wine_whose_bottles_are_all_in_a_release_has_the_offer_of_that_release() {
        var wine = wineLikeAlmaviva(6, Map.of());
        merchant.openSale(wine, 6, Map.of("price", 777_000));

        var offer = product(described(pageOf(wine))).path("offers");

        assertThat(offer.path("price").asString()).isEqualTo("777000");
        assertThat(offer.path("availability").asString()).endsWith("/LimitedAvailability");
    }

    @Test
    void the_preview_of_a_release_begins_with_its_date_and_its_price() {
        var seoul = ZoneId.of("Asia/Seoul");
        var day = LocalDate.ofInstant(shop.now(), seoul).plusDays(3);
        var start = day.atTime(14, 0).atZone(seoul).toInstant();
        var release =
                merchant.planSale(
                        wineLikeAlmaviva(6, Map.of()), 6, start, Map.of("price", 777_000));

        var date = DateTimeFormatter.ofPattern("M월 d일 (E)", Locale.KOREAN).format(day);
        assertThat(described(pageOf(release)))
                .contains("\"og:description\" content=\"" + date + " 14:00 · 777,000원 · ");
    }

    @Test
    void the_picture_in_an_email_is_the_present_photo_or_else_a_drawn_bottle() throws Exception {
        var wine = wineLikeAlmaviva(7, Map.of());
        var photo = addPhoto(wine);

        assertThat(pictureOf(pageOf(wine))).isEqualTo(photo);
        assertThat(pictureOf(pageOf(wineLikeAlmaviva(7, Map.of("type", "WHITE")))))
                .isEqualTo("/bottles/white.png");
        assertThat(pictureOf("/products/" + FailingWine.ID)).isEqualTo("/bottles/red.png");
    }

    @Test
    void the_substitute_for_a_picture_that_could_not_be_read_is_not_stored() throws Exception {
        var response = get("/products/" + FailingWine.ID + "/picture", BodyHandlers.discarding());

        assertThat(response.headers().firstValue("Cache-Control")).contains("no-store");
    }

    private String pictureOf(String wine) throws Exception {
        var response = get(wine + "/picture", BodyHandlers.discarding());
        assertThat(response.statusCode()).isEqualTo(302);
        return response.headers().firstValue("Location").orElseThrow();
    }

    @Test
    void a_release_has_its_wine() {
        var page = described(pageOf(merchant.openSale(wineLikeAlmaviva(6, Map.of()), 6, Map.of())));

        assertThat(page).contains("<title>비냐 알마비바 2020 한정 판매 – Test &quot;Cellar&quot;</title>");
        assertThat(product(page).at("/offers/availability").asString())
                .endsWith("/LimitedAvailability");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/products/1", "/products/countries", "/products/a%20b", "/sales/none"})
    void an_unknown_wine_or_release_is_a_page_with_status_404(String path) {
        var page = awaitDocument(path, 404);

        assertThat(page).contains("noindex", "<script type=\"module\"");
    }

    @Test
    void a_wine_is_not_called_unknown_while_its_service_fails() throws Exception {
        var page = get("/products/" + FailingWine.ID, BodyHandlers.ofString());

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body())
                .contains("<title>Test &quot;Cellar&quot;</title>")
                .doesNotContain("noindex");
    }

    @Test
    void only_public_pages_are_for_search_engines() {
        assertThat(awaitDocument("/", 200))
                .contains("<title>와인 – Test &quot;Cellar&quot;</title>", "og:description");
        assertThat(awaitDocument("/terms", 200))
                .contains("<title>이용약관 – Test &quot;Cellar&quot;</title>");
        assertThat(awaitDocument("/orders", 200)).contains("noindex");
        assertThat(awaitDocument("/console", 200)).contains("noindex");
    }

    @Test
    void the_page_of_an_archived_wine_opens_but_is_not_for_search_engines() {
        var wine = wineLikeAlmaviva(7, Map.of());
        merchant.login().patch(wine.path(), Map.of("status", "ARCHIVED")).expect(200);

        assertThat(awaitDocument(pageOf(wine), 200))
                .contains("noindex")
                .doesNotContain("schema.org");
    }

    @Test
    void the_sitemap_has_all_wines_that_are_for_sale() {
        var offSale = wineLikeAlmaviva(7, Map.of("forSale", false));
        var wine = wineLikeAlmaviva(12, Map.of());
        var open = merchant.openSale(wine, 6, Map.of());
        var closed = merchant.openSale(wine, 6, Map.of());
        merchant.post(closed.path() + "/close", Map.of());
        // The gateway reads a hundred wines at a time, newest first.
        var onSecondPage =
                merchant.read("/api/products?sort=newest&size=100&page=1")
                        .at("/content/0/id")
                        .asString();

        assertThat(awaitDocument("/robots.txt", 200))
                .contains("Sitemap: " + address + "/sitemap.xml\n");
        assertThat(awaitDocument("/sitemap.xml", 200))
                .contains(
                        "<loc>" + address + "/</loc>",
                        pageOf(open) + "<",
                        "/products/" + onSecondPage + "<")
                .containsOnlyOnce(wine.id())
                .doesNotContain(offSale.id(), closed.id(), "/orders", "{id}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"red", "white", "rose", "sparkling", "dessert", "fortified", "goods"})
    void each_type_of_wine_has_a_picture(String type) throws Exception {
        var png = get("/bottles/" + type + ".png", BodyHandlers.ofByteArray());

        assertThat(ImageIO.read(new ByteArrayInputStream(png.body())).getWidth()).isEqualTo(1200);
    }

    private Wine wineLikeAlmaviva(int bottles, Map<String, ?> special) {
        return merchant.addWine(bottles, with(ALMAVIVA, special));
    }

    /// Gives a wine a photo, and returns the photo's path.
    private String addPhoto(Wine wine) throws Exception {
        var png = get("/bottles/red.png", BodyHandlers.ofByteArray()).body();
        var request =
                HttpRequest.newBuilder(URI.create(address + wine.path() + "/photo"))
                        .header("Authorization", "Bearer " + merchant.login().token())
                        .header("Content-Type", "image/png")
                        .PUT(BodyPublishers.ofByteArray(png));
        assertThat(HTTP.send(request.build(), BodyHandlers.discarding()).statusCode())
                .isEqualTo(204);
        return merchant.read(wine.path()).get("photo").asString();
    }

    /// On a busy machine the first request to a service may take longer than a page waits.
    private String described(String path) {
        return await().atMost(Duration.ofSeconds(30))
                .until(() -> get(path, BodyHandlers.ofString()).body(), PRODUCT.asPredicate());
    }

    private String awaitDocument(String path, int status) {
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

    /// The wine is deleted after the test, because an archived wine would keep its codes.
    private Wine wineWithCodes(Map<String, ?> codes) {
        var wine = wineLikeAlmaviva(0, codes);
        merchant.afterTest(() -> merchant.login().delete(wine.path()).expect(204));
        return wine;
    }
}
