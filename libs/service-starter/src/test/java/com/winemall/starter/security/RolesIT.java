package com.winemall.starter.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.Http;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestTokens;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

@ServiceTest
class RolesIT {

    private static final CustomerId ANNA = new CustomerId(UUID.randomUUID());

    private final Http stranger;

    RolesIT(@LocalServerPort int port) {
        this.stranger = Http.at(port);
    }

    @Test
    void a_role_opens_its_own_calls_only() {
        var response = stranger.withToken(TestTokens.staff(ANNA, "CELLAR")).get("/cellar/key");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("CELLAR true, SUPPORT false, staff true");
    }

    @Test
    void an_administrator_has_all_roles() {
        var response = stranger.withToken(TestTokens.admin(ANNA)).get("/cellar/key");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("CELLAR true, SUPPORT true, staff true");
    }

    @ParameterizedTest
    @CsvSource({"/shop-settings?after=1000000, 204", "/actuator/alerts, 200", "/unlisted, 404"})
    void a_path_between_services_needs_the_service_key(String path, int status) {
        assertThat(stranger.get(path).status()).isEqualTo(401);
        assertThat(stranger.with(ServiceKeys.HEADER, "another").get(path).status()).isEqualTo(401);
        assertThat(stranger.withToken(TestTokens.admin(ANNA)).get(path).status()).isEqualTo(403);
        assertThat(stranger.asService().get(path).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"/api/orders", "/admin/secrets", "/database", "/dead-letters"})
    void the_service_key_replaces_no_access_token(String path) {
        assertThat(stranger.asService().get(path).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "CUSTOMER, /cellar/key",
        "SUPPORT, /cellar/key",
        "BARON, /cellar/key",
        "CELLAR, /admin/secrets",
        "SUPPORT, /admin/secrets"
    })
    void another_role_does_not(String role, String path) {
        var response = stranger.withToken(TestTokens.staff(ANNA, role)).get(path);

        assertThat(response.status()).isEqualTo(403);
        assertThat(response.json().path("code").asString()).isEqualTo("FORBIDDEN");
    }
}
