package com.winemall.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.embedded.FreePorts;
import com.winemall.shop.FailingWine;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The gateway behind nginx, configured as `docs/operations/operations.md` says. Only the ports and
/// the paths differ, and there is no HTTPS.
@ShopTest
@Tag("nightly")
class CacheInFrontIT {

    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Shop shop;
    private final int port = FreePorts.next();

    @TempDir private Path directory;
    private Process nginx;

    /// The paths of a release's page, and of its state in the API.
    private String release;

    private String state;

    CacheInFrontIT(Shop shop) {
        this.shop = shop;
    }

    @BeforeEach
    void start_nginx() throws IOException {
        assumeTrue(Files.isExecutable(NGINX), "Needs Debian's nginx");
        var sale = shop.merchant().openSale(shop.merchant().addWine(6), 6, Map.of());
        release = "/sales/" + sale.id();
        state = sale.path();
        shop.caches().refreshGateway();
        var file = Files.writeString(directory.resolve("nginx.conf"), configuration());
        var log = directory.resolve("nginx.log");
        nginx =
                new ProcessBuilder(NGINX.toString(), "-e", log.toString(), "-c", file.toString())
                        .start();
        await().atMost(TIMEOUT)
                .ignoreException(ConnectException.class)
                .until(() -> !nginx.isAlive() || get("/basket").statusCode() == 200);
        assertThat(nginx.isAlive()).as(Files.readString(log)).isTrue();
    }

    @AfterEach
    void stop_nginx() {

        if (nginx != null) {
            nginx.destroy();
            nginx.onExit().join();
        }
    }

    @Test
    void returning_customers_get_a_release_and_its_assets_from_the_cache() throws Exception {
        var document =
                fromCache(() ->
                        get(
                                release + "?email=" + UUID.randomUUID(),
                                "Cookie",
                                "session=1; access=" + UUID.randomUUID()));

        assertThat(document).contains(state);
        var asset =
                Pattern.compile("/assets/[^\"]+")
                        .matcher(document)
                        .results()
                        .toList()
                        .getFirst()
                        .group();
        assertThat(fromCache(() -> get(asset))).isNotEmpty();
        assertThat(stored()).anyMatch(it -> it.contains(state));
    }

    @Test
    void each_language_has_its_own_document() {
        assertThat(fromCache(() -> get("/", "Accept-Language", "ko"))).contains("/assets/ko");
        assertThat(fromCache(() -> get("/", "Accept-Language", "en"))).contains("/assets/en");
    }

    @Test
    void the_language_in_one_address_does_not_reach_other_visitors() throws Exception {
        assertThat(fromCache(() -> get("/?lang=en", "Accept-Language", "ko")))
                .contains("/assets/en");

        assertThat(get("/", "Accept-Language", "ko").body()).contains("/assets/ko");
    }

    @Test
    void nothing_that_is_for_a_user_is_stored() throws Exception {
        var cookie = "access=" + shop.newShopper().login().token();

        for (var path : List.of(release, "/coupons", "/orders/1", "/console", "/api/users/me")) {
            assertThat(get(path, "Cookie", cookie).statusCode()).as(path).isEqualTo(200);
        }

        assertThat(stored()).isEmpty();
    }

    @Test
    void a_document_that_lacks_a_preloaded_response_is_not_stored() throws Exception {
        assertThat(get("/products/" + FailingWine.ID).statusCode()).isEqualTo(200);

        assertThat(stored()).isEmpty();
    }

    @Test
    void nothing_behind_the_adult_check_is_stored() throws Exception {
        showWinesOnlyToAdults();
        var adult = "access=" + shop.newShopper().login().token();

        await().atMost(TIMEOUT).until(() -> get(release, "Cookie", adult).body().contains(state));

        assertThat(get(release).body()).doesNotContain(state);
        assertThat(stored()).isEmpty();
    }

    @Test
    void a_stored_release_is_gone_soon_after_the_adult_check_is_switched_on() {
        assertThat(fromCache(() -> get(release))).contains(state);

        showWinesOnlyToAdults();

        await().atMost(Duration.ofSeconds(5)).until(() -> !get(release).body().contains(state));
    }

    private static String fromCache(Callable<HttpResponse<String>> request) {
        return await().atMost(TIMEOUT)
                .until(request, it -> it.headers().allValues("X-Cache-Status").contains("HIT"))
                .body();
    }

    /// Returns the contents of the cache's files.
    private List<String> stored() throws IOException {
        List<String> contents = new ArrayList<>();
        try (var files = Files.list(directory.resolve("winemall"))) {
            for (var file : files.toList()) {
                contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        return HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                BodyHandlers.ofString());
    }

    private String configuration() throws IOException {
        var documented =
                Files.readString(Path.of("../../docs/operations/operations.md"))
                        .split("```nginx", 2)[1]
                        .split("```", 2)[0];
        var temporary =
                Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                        .map(kind -> "%s_temp_path %s;".formatted(kind, directory.resolve(kind)))
                        .collect(Collectors.joining(" "));
        return "daemon off; master_process off; pid %s/nginx.pid;".formatted(directory)
                + documented
                        .replace("127.0.0.1:8080", "127.0.0.1:" + shop.url().getPort())
                        // The gateway lets caches store only the documents of the shop's own
                        // address.
                        .replace(
                                "include /etc/nginx/proxy_params;",
                                "proxy_set_header Host " + shop.url().getAuthority() + ";")
                        .replace("8443 ssl", "127.0.0.1:" + port)
                        .replaceAll("ssl_certificate.*", "")
                        .replace("/var/lib/nginx", directory.toString())
                        .replace("http {", "http { access_log off; " + temporary);
    }

    private void showWinesOnlyToAdults() {
        shop.merchant().changeAccess("age", age -> age.put("adultCheck", "ACCESS"));
    }
}
