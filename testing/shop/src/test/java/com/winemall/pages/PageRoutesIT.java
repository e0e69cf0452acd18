package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.Tokens;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Languages;
import com.winemall.settings.ShopLanguages;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.util.HtmlUtils;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/// How the files of the pages are served. [StorefrontIT] tests the pages themselves.
@FakeShopTest
class PageRoutesIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

    private final FakeShop shop;
    private final int port;

    PageRoutesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.port = port;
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
        var seller = text(get("/api/shop", "Accept", "*/*"));
        var terms = text(get("/api/shop/terms", "Accept", "*/*"));
        var privacy = text(get("/api/shop/privacy?version=template", "Accept", "*/*"));

        assertThat(seller)
                .isEqualTo(
                        """
                        {"name":"Test \\"Cellar\\"","representative":"Jane Roe",\
                        "address":"1 Test Street, Seoul","phone":"02-123-4567",\
                        "email":"shop@winemall.test","businessNumber":"123-45-67890",\
                        "mailOrderNumber":"2026-Seoul-0001","country":"KR","withdrawalDays":7,\
                        "pricePerLitre":false,"ageToConfirm":19,\
                        "currency":"KRW","currencyDigits":0,"trial":false,\
                        "terms":"template","privacy":"template","languages":["ko","en"],\
                        "shopName":"Test \\"Cellar\\"","open":true,"zone":"Asia/Seoul",\
                        "waysToPay":["PROVIDER"]}\
                        """);
        assertThat(text(get("/", "Accept", BROWSER)))
                .contains("data-shop=\"" + HtmlUtils.htmlEscape(seller) + "\"");
        assertThat(terms).startsWith("{\"version\":\"template\",\"versions\":[\"template\"]");
        assertThat(privacy).contains("TEMPLATE.", "견본.");
        assertThat(get("/api/shop/terms?version=other", "Accept", "*/*").statusCode())
                .isEqualTo(404);
    }

    /// A first visit may take 60 kB. The document, the answers of the API and all headers take the
    /// rest.
    @ParameterizedTest
    @CsvSource({"'ko-KR,en;q=0.8', ko, en", "'de,ko;q=0.5', en, ko", "fr, fr, en"})
    void scripts_and_styles_are_small_and_kept_by_the_browser(
            String accepted, String language, String other, @Autowired CurrentSettings polled)
            throws Exception {
        String document;
        try (var settings = new GatewaySettings(polled)) {
            settings.set(new ShopLanguages(Languages.all()));
            document = text(get("/", "Accept-Language", accepted));
        }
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
        shop.open();
        var pages =
                IntStream.range(0, 100)
                        .mapToObj(_ -> request("/api/events/open", "Sec-Fetch-Site", "same-origin"))
                        .map(request -> HTTP.sendAsync(request, BodyHandlers.ofString()))
                        .toList();

        var bodies = pages.stream().map(page -> page.join().body()).distinct();

        assertThat(bodies).singleElement().asString().contains("\"remaining\":43");
        assertThat(shop.releases.looks).hasValueBetween(1, 30);
    }

    @Test
    void a_visitors_headers_do_not_change_what_the_others_get() throws Exception {
        shop.open();
        var odd =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/events/open"))
                        .headers("Sec-Fetch-Site", "same-origin", "Accept", "image/png");
        HTTP.send(odd.build(), BodyHandlers.discarding());

        assertThat(text(get("/api/events/open", "Sec-Fetch-Site", "same-origin")))
                .contains("\"remaining\":43");
    }

    @Test
    void a_refusal_is_not_shared() throws Exception {
        shop.open();
        assertThat(get("/api/events/new", "Sec-Fetch-Site", "same-origin").statusCode())
                .isEqualTo(404);
        shop.releases.add("new", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofHours(1));

        assertThat(get("/api/events/new", "Sec-Fetch-Site", "same-origin").statusCode())
                .isEqualTo(200);
    }

    @Test
    void the_document_of_a_release_has_what_its_page_shows() throws Exception {
        shop.open();
        var release = shop.releases.events.get("open");
        release.put("name", "</script> & more");

        var visitors = answersIn(text(get("/events/open", "Accept", BROWSER)));
        var members = answersIn(text(get("/events/open", "Cookie", "access=" + Tokens.of("kim"))));

        assertThat(visitors.propertyNames())
                .containsExactly(
                        "/api/closure",
                        "/api/events/open",
                        "/api/fulfilment",
                        "/api/products/" + release.get("productId"));
        assertThat(visitors.path("/api/events/open").path("name").asString())
                .isEqualTo("</script> & more");
        assertThat(members.propertyNames())
                .containsAll(visitors.propertyNames())
                .contains("/api/stores");
    }

    @Test
    void the_document_of_an_offer_has_its_name_and_all_its_wines() throws Exception {
        shop.open();
        shop.offers.add(FakeOffers.RELEASE, Duration.ofHours(1));

        var document = text(get("/events/" + FakeOffers.RELEASE, "Accept", BROWSER));

        assertThat(document).containsPattern("<title>[^<]*The winter cellar");
        assertThat(answersIn(document).propertyNames())
                .containsAll(FakeOffers.WINES.stream().map(it -> "/api/products/" + it).toList());
    }

    static JsonNode answersIn(String document) {
        var element = Pattern.compile("id=\"answers\"[^>]*>(.*?)</script>").matcher(document);
        return JsonMapper.shared().readTree(element.results().findFirst().orElseThrow().group(1));
    }

    @Test
    void other_clients_get_a_fresh_response_each_time() throws Exception {
        shop.open();
        get("/api/events/open", "Accept", "*/*");
        shop.releases.events.get("open").put("remaining", 42);

        assertThat(text(get("/api/events/open", "Accept", "*/*"))).contains("\"remaining\":42");
    }

    private HttpResponse<byte[]> get(String path, String header, String value) throws Exception {
        return HTTP.send(request(path, header, value), BodyHandlers.ofByteArray());
    }

    private HttpRequest request(String path, String header, String value) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header(header, value)
                .build();
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static byte[] unzip(HttpResponse<byte[]> response) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes();
    }
}
