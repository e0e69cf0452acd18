package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.winemall.shop.Login;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pages of a login at a provider. The local mall has no such provider, so the browser gets
/// stubbed responses to the requests that concern one, and the session of a real customer.
@Tag("slow")
class ProviderPagesIT extends ShoppingTest {

    private static final String KAKAO_PAGE = "https://provider.test/authorize";
    private static final List<Map<String, String>> PROVIDERS =
            List.of(Map.of("id", "kakao", "name", "Kakao", "nameKo", "카카오"));

    /// The path and the body of each request that got a stubbed response.
    private final List<String> requests = new ArrayList<>();

    private Login user;
    private String outcome = "UNKNOWN";
    private boolean isLinked;

    @BeforeEach
    void offer_kakao() {
        user = shop.newShopper().login();
        page.addInitScript("localStorage.setItem('language', 'en')");
        page.route("**/api/login-providers", route -> respond(route, PROVIDERS));
        page.route(
                "**/api/session/providers/kakao",
                route -> respond(route, Map.of("url", KAKAO_PAGE)));
        page.route(
                "**/api/session/providers/kakao/code",
                route -> {
                    if (outcome.equals("LOGGED_IN")) {
                        refreshAccessToken(user);
                    }
                    accept(
                            route,
                            Map.of(
                                    "outcome",
                                    outcome,
                                    "name",
                                    "Seoyeon",
                                    "email",
                                    "kim@example.com"));
                });
        page.route(
                "**/api/session/{sign-up,link}",
                route -> {
                    refreshAccessToken(user);
                    isLinked = true;
                    accept(route, Map.of());
                });
        var link = Map.of("provider", "kakao", "subject", "1", "linkedAt", shop.now());
        page.route(
                "**/api/users/me/providers",
                route -> respond(route, isLinked ? List.of(link) : List.of()));
        page.route(
                "**/api/users/me/providers/kakao",
                route -> {
                    isLinked = false;
                    accept(route, Map.of());
                });
    }

    @Test
    void a_new_customer_checks_name_and_address_and_goes_on_where_they_were() {
        visitKakao("/basket", "code=c&state=s");
        assertThat(page.getByLabel("Email address")).hasValue("kim@example.com");
        assertThat(page).hasURL(address + "/login/kakao");

        button("Create an account").click();

        page.waitForURL(address + "/basket");
        assertThat(requests)
                .containsExactly(
                        "/api/session/providers/kakao/code {\"code\":\"c\",\"state\":\"s\"}",
                        """
                        /api/session/sign-up {"name":"Seoyeon","email":"kim@example.com","locale":"en","marketing":false}\
                        """);
    }

    @Test
    void a_user_is_asked_for_the_password_and_can_disconnect_again() {
        outcome = "ADDRESS_KNOWN";

        visitKakao("/account", "code=c&state=s");

        // The page before has a password field too.
        assertThat(button("Connect and log in")).isVisible();
        page.getByLabel("Password").fill(user.password());
        button("Connect and log in").click();
        page.getByText("Connected to Kakao").click();
        page.locator("details[open]").getByLabel("Current password").fill(user.password());
        button("Disconnect").click();

        assertThat(page.getByText("Connected to Kakao")).isHidden();
        assertThat(requests.get(1)).contains("/link", user.password());
    }

    @Test
    void a_login_never_leads_to_another_site() {
        outcome = "LOGGED_IN";

        visitKakao("x:https://evil.test", "code=c&state=s");

        assertThat(link("Customer")).isVisible();
        assertThat(page).hasURL(address + "/");
    }

    @Test
    void a_customer_who_declines_at_the_provider_finds_the_way_back() {
        visitKakao("/", "error=access_denied&state=s");

        link("Back to login").click();

        assertThat(heading("Log in")).isVisible();
        assertThat(requests).isEmpty();
    }

    private void visitKakao(String then, String query) {
        var redirect = Map.of("Location", address + "/login/kakao?" + query);
        page.route(
                KAKAO_PAGE,
                route ->
                        route.fulfill(
                                new Route.FulfillOptions().setStatus(302).setHeaders(redirect)));
        var login = "/login?then=" + then;
        changeDocument(
                login,
                document ->
                        document.replace(
                                "\"/api/login-providers\":[]",
                                "\"/api/login-providers\":" + json(PROVIDERS)));
        open(login);
        button("Continue with Kakao").click();
    }

    private void accept(Route route, Object body) {
        requests.add(
                route.request().url().substring(address.length())
                        + " "
                        + route.request().postData());
        respond(route, body);
    }
}
