package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.winemall.shop.Login;
import com.winemall.shop.Merchant;
import com.winemall.shop.Order;
import com.winemall.shop.Shop;
import com.winemall.shop.ShopTest;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/// A test of the frontend, in a browser and on the real shop. It fails if a page sends a request
/// that `docs/reference/openapi.yaml` does not describe.
@ShopTest
@ExtendWith(Chromium.class)
abstract class BrowserTest {

    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(15);

    /// The name of the staff whom [#logInAs] logs in.
    static final String STAFF_NAME = "Park Minsu";

    /// The tests share these, because each invitation takes an email and several password hashes.
    private static final Map<String, Login> STAFF_BY_ROLE = new ConcurrentHashMap<>();

    Shop shop;
    Merchant merchant;
    Page page;

    /// The shop's address, without a slash at its end.
    String address;

    private final OpenApiCheck openApi = new OpenApiCheck();

    @BeforeEach
    void open_the_browser(Shop shop, Page page) {
        this.shop = shop;
        this.merchant = shop.merchant();
        this.page = page;
        this.address = shop.url().toString();
        page.context().onRequest(openApi::check);
    }

    @AfterEach
    void the_requests_follow_the_description_of_the_api() {
        assertThat(openApi.takeViolations())
                .as("differences from docs/reference/openapi.yaml")
                .isEmpty();
    }

    /// Opens a page, which shows the present state of the shop and not a cached one.
    void open(String path) {
        shop.caches().refreshGateway();
        page.navigate(address + path);
    }

    /// Logs the browser in as a new customer.
    Shopper logIn() {
        var shopper = shop.newShopper("Kim Seoyeon");
        logIn(shopper.login());
        return shopper;
    }

    /// Gives the browser the access token and the stored values of a login, and ends on an empty
    /// document. The frontend is in English unless the test has chosen another language.
    ///
    /// The browser gets no refresh token, so a test calls [#refreshAccessToken] after it has
    /// advanced the clock by minutes.
    void logIn(Login login) {
        refreshAccessToken(login);
        // Only a document of the shop's origin can write to its storage.
        var empty = address + "/empty";
        var document =
                new Route.FulfillOptions()
                        .setContentType("text/html")
                        .setBody("<!DOCTYPE html><link rel=\"icon\" href=\"data:,\">");
        page.route(empty, route -> route.fulfill(document));
        page.navigate(empty);
        page.unroute(empty);
        page.evaluate(
                """
                user => {
                  localStorage.setItem("user", user);
                  localStorage.setItem("language", localStorage.getItem("language") ?? "en");
                }
                """,
                login.get("/api/users/me").expect(200).body().toString());
    }

    /// Gives the browser a valid access token, and leaves the open page as it is.
    void refreshAccessToken(Login login) {
        var expiry = shop.now().plus(TOKEN_LIFETIME).getEpochSecond();
        page.context()
                .addCookies(
                        List.of(
                                new Cookie("access", login.token())
                                        .setUrl(address)
                                        .setHttpOnly(true),
                                new Cookie("session", Long.toString(expiry)).setUrl(address)));
    }

    /// Logs in as a customer does, and ends on the first page, in English. The browser can then
    /// refresh its login.
    void logInWithForm(Login login) {
        open("/login");
        // Without a choice, the frontend would change to the language of the account.
        page.evaluate("localStorage.setItem('language', 'en')");
        page.getByLabel("Email address").fill(login.email());
        page.getByLabel("Password").fill(login.password());
        button("Log in").click();
        page.waitForURL(address + "/");
    }

    /// Logs the browser in as a member of the staff whom all tests share.
    ///
    /// @param role the role, `CELLAR` or `SUPPORT`
    void logInAs(String role) {
        logIn(
                STAFF_BY_ROLE.computeIfAbsent(
                        role, it -> giveRole(shop.newShopper(STAFF_NAME, "en").login(), it)));
    }

    /// Returns a new member of the staff, who loses the role when the test ends.
    ///
    /// @param role the role: `CELLAR`, `SUPPORT` or `ADMIN`
    Login newStaff(String role) {
        var user = shop.newShopper();
        var path = "/api/staff/" + user.id();
        merchant.afterTest(() -> merchant.login().delete(path).expect(204, 404));
        return giveRole(user.login(), role);
    }

    /// Invites a user to a role, and returns a login that has it.
    Login giveRole(Login user, String role) {
        merchant.post("/api/staff", Map.of("email", user.email(), "role", role));
        var token = shop.awaitToken(user.email(), "/staff-invitation");
        user.post("/api/staff/acceptances", Map.of("token", token)).expect(204);
        // Only a token that is issued from now on has the role.
        return shop.shopper(user.email(), user.password()).login();
    }

    /// Lets the two minutes pass for which a payment request waits, and returns its link.
    String awaitPaymentLink(String email, String path) {
        Shop.eventually()
                .until(() -> {
                    shop.advanceClock(Duration.ofSeconds(10));
                    return shop.mailbox().to(email).stream()
                            .anyMatch(it -> it.text().contains(path));
                });
        return shop.awaitLink(email, path);
    }

    /// Goes from a wine's page to the checkout.
    void checkOut() {
        button("Add to basket").click();
        link("View basket").click();
        assertThat(heading("Basket")).isVisible();
    }

    Locator heading(String name) {
        return byRole(AriaRole.HEADING, name);
    }

    Locator button(String name) {
        return byRole(AriaRole.BUTTON, name);
    }

    Locator link(String name) {
        return byRole(AriaRole.LINK, name);
    }

    Locator byRole(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name));
    }

    static void press(Locator locator, String key) {
        locator.focus();
        locator.page().keyboard().press(key);
    }

    /// Saves the whole page under `target/screenshots`, for review by eye.
    void saveScreenshot(String name) {
        var file = Path.of("target", "screenshots", name + ".png");
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(file));
    }

    String titleOf(Wine wine) {
        return merchant.read(wine.path()).get("title").asString();
    }

    /// Logs the browser in as the administrator, and opens a page.
    void openAsAdministrator(String path) {
        logIn(merchant.login());
        open(path);
    }

    /// Ships a paid order under a tracking number of its own.
    Order ship(Order order) {
        merchant.post(
                order.path() + "/shipment",
                Map.of("carrier", "CJ", "trackingNumber", newTrackingNumber()));
        return order;
    }

    /// The shop rejects a number that a parcel of another customer has.
    static String newTrackingNumber() {
        return Long.toString(new Random().nextLong(600_000_000_000L, 700_000_000_000L));
    }

    /// Returns the number by which the frontend and emails name an order.
    static String numberOf(Order order) {
        var digits = order.id().substring(order.id().length() - 8).toUpperCase(Locale.ROOT);
        return digits.substring(0, 4) + " " + digits.substring(4);
    }

    /// Returns a word that no other test uses, for names that the whole shop shares.
    static String unique(String word) {
        return word + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /// Returns the rows of tables that contain a text.
    Locator row(String text) {
        return page.locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    static Map<String, ?> deliveryTo(String recipient, String phone, String street) {
        var home =
                Map.of(
                        "recipient",
                        recipient,
                        "phone",
                        phone,
                        "postalCode",
                        "04524",
                        "line1",
                        street);
        return Map.of("type", "DELIVERY", "address", home);
    }
}
