package com.winemall.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Merchant;
import com.winemall.shop.Sale;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.Wine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// How the frontend's files are served. [StorefrontIT] tests the pages themselves.
@ShopTest
@Tag("slow")
class PageRoutesIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

    private final Shop shop;
    private final Merchant merchant;
    private final String address;

    PageRoutesIT(Shop shop) {
        this.shop = shop;
        this.merchant = shop.merchant();
        this.address = shop.url().toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/basket", "/console/orders/1"})
    void every_page_forbids_frames_inline_scripts_and_other_origins(String path) throws Exception {
        var page = get(path, "Accept", BROWSER);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Type")).contains("text/html");
        assertThat(page.headers().firstValue("Cache-Control")).contains("no-cache, private");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "frame-ancestors 'none'", "script-src 'self'")
                .doesNotContain("unsafe", "https:");
    }

    @Test
    void the_payment_page_alone_admits_the_providers_scripts_and_frames() throws Exception {
        var policy = get("/pay/1", "Accept", BROWSER).headers();

        assertThat(policy.firstValue("Content-Security-Policy").orElseThrow())
                .contains(
                        "default-src 'none'",
                        "frame-ancestors 'none'",
                        "script-src 'self' https://cdn.portone.io https://js.stripe.com;",
                        "frame-src https://cdn.portone.io https://js.stripe.com;");
    }

    @Test
    void visitors_read_who_sells_and_under_which_terms() throws Exception {
        merchant.changeSettings("branding", branding -> branding.put("name", "Test \"Cellar\""));
        merchant.changeSettings("merchant", seller -> seller.put("name", "Test \"Cellar\""));
        shop.caches().refreshGateway();

        var seller = text(get("/api/shop", "Accept", "*/*"));
        var terms = text(get("/api/shop/terms", "Accept", "*/*"));
        var privacy = text(get("/api/shop/privacy?version=template", "Accept", "*/*"));

        // The shop remembers that an earlier test has turned invoices on.
        assertThat(seller.replace(",\"invoices\":false", ""))
                .isEqualTo(
                        """
                        {"name":"Test \\"Cellar\\"","representative":"Jane Roe",\
                        "address":"1 Sejong-daero, Jung-gu, Seoul","phone":"02-0000-0000",\
                        "email":"shop@winemall.local","businessNumber":"000-00-00000",\
                        "mailOrderNumber":"2026-Seoul-0000","country":"KR","withdrawalDays":7,\
                        "pricePerLitre":false,"ageToConfirm":19,\
                        "currency":"KRW","currencyDigits":0,"trial":false,\
                        "terms":"template","privacy":"template","languages":["ko","en"],\
                        "shopName":"Test \\"Cellar\\"","open":true,"zone":"Asia/Seoul",\
                        "paymentMethods":["PROVIDER"]}\
                        """);
        assertThat(text(get("/", "Accept", BROWSER)))
                .contains("data-shop=\"" + HtmlUtils.htmlEscape(seller) + "\"");
        assertThat(terms).startsWith("{\"version\":\"template\",\"versions\":[\"template\"]");
        assertThat(privacy).contains("TEMPLATE.", "견본.");
        assertThat(get("/api/shop/terms?version=other", "Accept", "*/*").statusCode())
                .isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/console"})
    void only_the_local_mall_has_its_navigation_bar(String path) throws Exception {
        assertThat(text(get(path, "Accept", "text/html")))
                .contains("/assets/")
                .doesNotContain("local-bar");
        assertThat(get("/local-bar.js", "Accept", "text/html").statusCode()).isEqualTo(404);
    }

    /// A first visit may take 60 kB. The document, the responses of the API and all headers take
    /// the rest.
    @ParameterizedTest
    @CsvSource({"'ko-KR,en;q=0.8', ko, en", "'it,ko;q=0.5', en, ko", "fr, fr, en", "de, de, en"})
    void scripts_and_styles_are_small_and_kept_by_the_browser(
            String accepted, String language, String other) throws Exception {
        merchant.changeSettings(
                "languages", it -> it.putArray("offered").add("ko").add("en").add("fr").add("de"));
        shop.caches().refreshGateway();
        var document = text(get("/", "Accept-Language", accepted));
        var assets = Pattern.compile("/assets/[^\"]+").matcher(document).results().toList();

        int size = 0;
        for (var asset : assets) {
            var response = get(asset.group(), "Accept-Encoding", "gzip");
            size += response.body().length;
            assertThat(response.headers().firstValue("Content-Encoding")).contains("gzip");
            assertThat(response.headers().firstValue("Cache-Control").orElseThrow())
                    .contains("immutable", "max-age=31536000");
            assertThat(unzip(response)).isEqualTo(get(asset.group(), "Accept", "*/*").body());
        }

        assertThat(assets).hasSizeGreaterThanOrEqualTo(2);
        assertThat(document).contains("/assets/" + language).doesNotContain("/assets/" + other);
        assertThat(size).isLessThan(46_800);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/no/such/page", "/console/no/such/page"})
    void an_unknown_address_is_a_page_with_status_404(String path) throws Exception {
        var page = get(path, "Accept", BROWSER);

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(text(page)).contains("<script type=\"module\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/nothing", "/docs/nothing", "/assets/nothing.js"})
    void other_paths_respond_with_a_problem_document(String path) throws Exception {
        var response = get(path, "Accept", BROWSER);

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(text(response)).contains("\"code\":\"NOT_FOUND\"");
    }

    @Test
    void a_hundred_open_pages_cost_the_service_few_requests() {
        var release = openRelease();
        var pages =
                IntStream.range(0, 100)
                        .mapToObj(_ -> request(release.path(), "Sec-Fetch-Site", "same-origin"))
                        .map(request -> HTTP.sendAsync(request, BodyHandlers.ofString()))
                        .toList();

        var bodies = pages.stream().map(page -> page.join().body()).distinct().toList();

        // Each response of the service differs, because it has the time in `now`.
        assertThat(bodies)
                .hasSizeBetween(1, 30)
                .allMatch(it -> it.contains("\"remaining\":43") && it.contains("\"now\":"));
    }

    @Test
    void a_visitors_headers_do_not_change_what_the_others_get() throws Exception {
        var release = openRelease();
        var odd =
                HttpRequest.newBuilder(URI.create(address + release.path()))
                        .headers("Sec-Fetch-Site", "same-origin", "Accept", "image/png");
        HTTP.send(odd.build(), BodyHandlers.discarding());

        assertThat(text(get(release.path(), "Sec-Fetch-Site", "same-origin")))
                .contains("\"remaining\":43");
    }

    @Test
    void a_rejection_is_not_shared() throws Exception {
        var draft = merchant.addWine(1, Map.of("status", "DRAFT"));
        assertThat(get(draft.path(), "Sec-Fetch-Site", "same-origin").statusCode()).isEqualTo(404);
        merchant.login().patch(draft.path(), Map.of("status", "PUBLISHED")).expect(200);

        assertThat(get(draft.path(), "Sec-Fetch-Site", "same-origin").statusCode()).isEqualTo(200);
    }

    @Test
    void the_document_of_a_release_has_what_its_page_shows() throws Exception {
        var wine = merchant.addWine(1);
        var release = merchant.openSale(wine, 1, Map.of("name", "</script> & more"));
        var cookie = "access=" + shop.newShopper().login().token();

        var visitors = preloadedResponsesIn(text(get("/sales/" + release.id(), "Accept", BROWSER)));
        var users = preloadedResponsesIn(text(get("/sales/" + release.id(), "Cookie", cookie)));

        assertThat(visitors.propertyNames())
                .containsExactly(
                        "/api/fulfilment",
                        "/api/holiday",
                        wine.path(),
                        release.path(),
                        release.path() + "/story");
        assertThat(visitors.path(release.path()).path("name").asString())
                .isEqualTo("</script> & more");
        assertThat(users.propertyNames())
                .containsAll(visitors.propertyNames())
                .contains("/api/stores");
    }

    @Test
    void the_document_of_an_offer_has_its_name_and_all_its_wines() throws Exception {
        var wines = List.of(merchant.addWine(6), merchant.addWine(6), merchant.addWine(6));
        var items = wines.stream().map(wine -> wine.line(6)).toList();
        var offer =
                merchant.planSale(
                        items,
                        shop.now().plus(Duration.ofHours(1)),
                        Map.of("name", "The winter cellar"));

        var document = text(get("/sales/" + offer.id(), "Accept", BROWSER));

        assertThat(document).containsPattern("<title>[^<]*The winter cellar");
        assertThat(preloadedResponsesIn(document).propertyNames())
                .containsAll(wines.stream().map(Wine::path).toList());
    }

    static JsonNode preloadedResponsesIn(String document) {
        var element = Pattern.compile("id=\"preloaded\"[^>]*>(.*?)</script>").matcher(document);
        return JsonMapper.shared().readTree(element.results().findFirst().orElseThrow().group(1));
    }

    @Test
    void other_clients_get_a_fresh_response_each_time() throws Exception {
        var release = openRelease();
        get(release.path(), "Accept", "*/*");
        shop.newShopper().enter(release).expect(201);

        assertThat(text(get(release.path(), "Accept", "*/*"))).contains("\"remaining\":42");
    }

    private HttpResponse<byte[]> get(String path, String header, String value) throws Exception {
        return HTTP.send(request(path, header, value), BodyHandlers.ofByteArray());
    }

    private HttpRequest request(String path, String header, String value) {
        return HttpRequest.newBuilder(URI.create(address + path)).header(header, value).build();
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static byte[] unzip(HttpResponse<byte[]> response) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes();
    }

    private Sale openRelease() {
        return merchant.openSale(merchant.addWine(43), 43, Map.of());
    }
}
