package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.util.HtmlUtils;

/// Logs in at a real Keycloak, which demands PKCE. The profile `nightly` unpacks it.
@UserServiceTest
@DirtiesContext
@Tag("nightly")
class KeycloakIT {

    private static final Path HOME = Path.of("target/keycloak").toAbsolutePath();
    private static final Pattern FORM = Pattern.compile("action=\"([^\"]+)\"");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String REALM =
            """
            {"realm": "town", "enabled": true,
             "clients": [{"clientId": "shop", "secret": "the-shops-secret",
                          "redirectUris": ["http://localhost:8080/login/town"],
                          "attributes": {"pkce.code.challenge.method": "S256"}}],
             "users": [%s, %s, %s]}
            """
                    .formatted(user("mina", true), user("jun", true), user("sora", false));

    private static Process keycloak;
    private static String issuer;

    private final Api api;

    KeycloakIT(Api api) {
        this.api = api;
    }

    private static String user(String name, boolean verified) {
        return """
        {"username": "%s", "email": "%<s@town.test", "firstName": "%<s", "lastName": "Kim",
         "enabled": true, "emailVerified": %s,
         "credentials": [{"type": "password", "value": "at-keycloak"}]}
        """
                .formatted(name, verified);
    }

    @BeforeAll
    static void start() throws IOException {
        assertThat(HOME).as("run with -Pnightly").isDirectory();
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        issuer = "http://127.0.0.1:" + port + "/realms/town";
        var imports = Files.createDirectories(HOME.resolve("data/import"));
        Files.writeString(imports.resolve("town-realm.json"), REALM);
        var command =
                new ProcessBuilder(
                        HOME.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--db=dev-mem",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port);
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        keycloak =
                command.redirectErrorStream(true)
                        .redirectOutput(HOME.resolveSibling("keycloak.log").toFile())
                        .start();
        var realm = HttpRequest.newBuilder(URI.create(issuer)).build();
        await().atMost(Duration.ofMinutes(3))
                .failFast("see target/keycloak.log", () -> !keycloak.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> HTTP.send(realm, BodyHandlers.discarding()).statusCode() == 200);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (keycloak != null) {
            keycloak.descendants().forEach(ProcessHandle::destroyForcibly);
            keycloak.destroyForcibly().waitFor();
        }
    }

    @DynamicPropertySource
    static void provider(DynamicPropertyRegistry settings) {
        settings.add("winemall.login.providers.town.issuer", () -> issuer);
        settings.add("winemall.login.providers.town.client-id", () -> "shop");
        settings.add("winemall.login.providers.town.client-secret", () -> "the-shops-secret");
        settings.add("winemall.login.providers.town.trust-email", () -> true);
    }

    @Test
    void a_new_customer_signs_up_and_comes_again() throws Exception {
        var browser = new Browser(api);
        var first = browser.returnFromProvider("town", logIn(browser.begin("town"), "mina"));
        assertThat(first.text("name")).isEqualTo("mina Kim");
        browser.signUp(first.text("email"));

        var again = new Browser(api);
        again.returnFromProvider("town", logIn(again.begin("town"), "mina"));

        assertThat(again.me().body()).contains("mina@town.test", "\"emailConfirmed\":true");
    }

    @Test
    void a_user_links_the_account_with_its_password() throws Exception {
        var user = api.aUser("jun@town.test");
        var browser = new Browser(api);

        var callback = browser.returnFromProvider("town", logIn(browser.begin("town"), "jun"));

        assertThat(callback.text("outcome")).isEqualTo("ADDRESS_KNOWN");
        assertThat(browser.isLoggedIn()).isFalse();
        browser.link(user.email(), PASSWORD);
        assertThat(browser.me().text("id")).isEqualTo(user.id());
    }

    @Test
    void an_address_that_keycloak_has_not_verified_is_not_confirmed() throws Exception {
        var browser = new Browser(api);
        browser.returnFromProvider("town", logIn(browser.begin("town"), "sora"));

        browser.signUp("sora@town.test");

        assertThat(browser.me().text("emailConfirmed")).isEqualTo("false");
    }

    @Test
    void a_stolen_code_is_of_no_use_in_another_browser() throws Exception {
        var code = logIn(new Browser(api).begin("town"), "mina").get("code");
        var thief = new Browser(api);
        var state = Browser.query(thief.begin("town")).get("state");

        var callback = thief.returnFromProvider("town", Map.of("code", code, "state", state));

        assertThat(callback.outcome()).isEqualTo("401 PROVIDER_LOGIN_FAILED");
    }

    /// Fills in Keycloak's form.
    ///
    /// @return the query with which it sends the browser back
    private Map<String, String> logIn(String url, String user) throws Exception {
        var atKeycloak = new Browser(api);
        var page =
                HTTP.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
        atKeycloak.keepCookies(page.headers());
        var action = FORM.matcher(page.body()).results().findFirst().orElseThrow().group(1);
        var form =
                HttpRequest.newBuilder(URI.create(HtmlUtils.htmlUnescape(action)))
                        .header("Cookie", atKeycloak.cookieHeader())
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("password=at-keycloak&username=" + user))
                        .build();
        var callback = HTTP.send(form, BodyHandlers.discarding()).headers().firstValue("Location");
        assertThat(callback.orElseThrow()).startsWith("http://localhost:8080/login/town?");
        return Browser.query(callback.orElseThrow());
    }
}
