package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.routing.UpstreamService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@GatewayTest
class DocsIT {

    private static final Pattern REFERENCE = Pattern.compile("(?:src|href)=\"([^\"]+)\"");

    private final int port;

    DocsIT(@LocalServerPort int port) {
        this.port = port;
    }

    @Test
    void docs_redirects_to_the_page() {
        var response = Client.of(port).get("/docs");

        assertThat(response.status()).isEqualTo(307);
        assertThat(response.header("Location")).isEqualTo("/docs/");
        assertThat(Client.of(port).get("/docs?role=CELLAR").header("Location"))
                .isEqualTo("/docs/?role=CELLAR");
    }

    @Test
    void the_page_loads_nothing_from_other_hosts() {
        var page = Client.of(port).get("/docs/");

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Content-Type")).startsWith("text/html");
        assertThat(page.header("Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self';")
                .doesNotContain("unsafe-eval");
        assertThat(page.body()).doesNotContain("http:", "https:", "//", "<style", "onload");
    }

    @Test
    void all_referenced_files_exist() {
        var references = REFERENCE.matcher(Client.of(port).get("/docs/").body()).results().toList();

        assertThat(references).hasSizeGreaterThan(5);
        assertThat(references)
                .allSatisfy(reference -> {
                    var asset = Client.of(port).get("/docs/" + reference.group(1));
                    assertThat(asset.status()).isEqualTo(200);
                    assertThat(asset.body()).isNotEmpty();
                    assertThat(asset.header("Cache-Control")).isEqualTo("max-age=3600");
                    assertThat(asset.header("Content-Type")).isEqualTo(typeOf(reference.group(1)));
                });
    }

    @Test
    void the_page_has_one_description_of_the_whole_api() throws IOException {
        var response = Client.of(port).get("/docs/openapi.yaml");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Content-Type")).isEqualTo("application/yaml");
        assertThat(response.body())
                .isEqualTo(Files.readString(Path.of("../docs/reference/openapi.yaml")));
    }

    @Test
    void each_service_publishes_its_own_part() {
        assertThat(UpstreamService.values())
                .hasSize(6)
                .allSatisfy(service -> {
                    var response = Client.of(port).get("/docs/api/" + service.label());
                    assertThat(response.status()).isEqualTo(200);
                    assertThat(response.json().path("of").asString()).isEqualTo(service.label());
                });
    }

    @Test
    void other_methods_are_rejected() {
        var response = Client.of(port).post("/actuator/health");

        assertThat(response.status()).isEqualTo(405);
        assertThat(response.code()).isEqualTo("METHOD_NOT_ALLOWED");
        assertThat(response.header("Allow")).isEqualTo("GET");
    }

    private static String typeOf(String name) {
        return switch (name.substring(name.lastIndexOf('.'))) {
            case ".css" -> "text/css";
            case ".js" -> "text/javascript";
            default -> "image/png";
        };
    }
}
