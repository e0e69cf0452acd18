package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A test of the console. It fails if a page requests more than the role of its reader allows.
///
/// Once a test has advanced the clock, administrators see a notice above each page that the clock
/// of PostgreSQL differs. So these tests look for their own notices within `main`.
abstract class ConsoleTest extends BrowserTest {

    static final ZoneId SHOP_ZONE = ZoneId.of("Asia/Seoul");

    /// The name of the shop's first administrator.
    static final String ADMINISTRATOR = "Administrator";

    static final Map<String, ?> PICKUP =
            Map.of("type", "PICKUP", "storeId", "0199a0b0-0000-7000-8000-000000000101");
    static final Map<String, ?> DELIVERY = deliveryTo("Lee Jun", "010-0000-0000", "1 Home-ro");

    /// The addresses of the requests that got 403.
    final List<String> forbidden = new CopyOnWriteArrayList<>();

    private final List<Request> changes = new CopyOnWriteArrayList<>();

    @BeforeEach
    void watch_the_requests() {
        page.onRequest(request -> {
            if (!request.method().equals("GET")) {
                changes.add(request);
            }
        });
        page.onResponse(response -> {
            if (response.status() == 403) {
                forbidden.add(response.url());
            }
        });
    }

    @AfterEach
    void no_page_requested_more_than_its_reader_may_do() {
        // A route cannot fetch its response while the browser closes.
        page.unrouteAll();
        assertThat(forbidden).isEmpty();
    }

    /// @param role the role, `CELLAR` or `SUPPORT`
    void openAs(String role, String path) {
        logInAs(role);
        open(path);
    }

    /// Logs the browser in as the administrator, with a token that has all of its 15 minutes left.
    void logInAfresh() {
        logIn(shop.shopper(merchant.login().email(), merchant.login().password()).login());
    }

    /// Returns the address of a user whom the test may invite. The invitation ends with the test.
    String newColleague() {
        var user = shop.newShopper();
        var path = "/api/staff/" + user.id();
        merchant.afterTest(() -> merchant.login().delete(path).expect(204, 404));
        return user.login().email();
    }

    /// Returns a new customer who gets emails in English.
    Shopper newCustomer(String name) {
        return shop.newShopper(name, "en");
    }

    /// Takes the shop back to before its opening until the test ends.
    void hideTheShop() {
        // The checklist gives the administrator's account the language of the console.
        var locale = Map.of("locale", merchant.read("/api/users/me").get("locale"));
        merchant.afterTest(() -> merchant.login().patch("/api/users/me", locale).expect(200));
        merchant.changeAccess("opening", opening -> opening.put("open", false));
    }

    /// Plans a release for tomorrow.
    Sale planRelease(Wine wine, int bottles, Map<String, ?> more) {
        return merchant.planSale(wine, bottles, shop.now().plus(Duration.ofDays(1)), more);
    }

    /// Waits for the page of a sale that the browser has planned. The sale ends with the test.
    ///
    /// @return the sale as the API describes it
    JsonNode awaitPlannedSale() {
        page.waitForURL(Pattern.compile("/console/(sales|allocations)/[0-9a-f-]{36}$"));
        var path = "/api/sales/" + idInAddress();
        merchant.afterTest(() -> {
            if (merchant.login().delete(path).expect(204, 409).status() == 409) {
                cancelSale(path);
            }
        });
        return merchant.read(path);
    }

    void cancelSale(String salePath) {
        merchant.post(salePath + "/cancellation", Map.of("message", "The test is over."));
    }

    List<Wine> addWines(int count, int bottles) {
        return Stream.generate(() -> merchant.addWine(bottles)).limit(count).toList();
    }

    /// Returns the fields with which a sale offers several wines in place of one.
    ///
    /// @param bottles the bottle count for each wine index
    static Map<String, Object> items(List<Wine> wines, IntUnaryOperator bottles) {
        Map<String, Object> fields = new HashMap<>();
        fields.put("productId", null);
        fields.put("quantity", null);
        fields.put(
                "items",
                IntStream.range(0, wines.size())
                        .mapToObj(it -> wines.get(it).line(bottles.applyAsInt(it)))
                        .toList());
        return fields;
    }

    /// Closes the campaigns that the browser starts from now on, when the test ends.
    void closeCampaignsAfterTest() {
        var list = "/api/coupon-campaigns";
        var ending = Map.of("reason", "The test is over.");
        List<Response> started = new ArrayList<>();
        page.onResponse(response -> {
            if (response.status() == 201 && response.url().endsWith(list)) {
                started.add(response);
            }
        });
        merchant.afterTest(() ->
                started.stream()
                        .map(response -> response.headers().get("location"))
                        .forEach(path -> merchant.post(path + "/close", ending)));
    }

    /// Waits for the page of a wine that the browser has added. The wine leaves the shelf with the
    /// test.
    ///
    /// @return the wine as the API describes it
    JsonNode awaitAddedWine() {
        page.waitForURL(Pattern.compile("/console/stock/[0-9a-f-]{36}$"));
        var wine = new Wine(idInAddress());
        archiveAfterTest(wine);
        return merchant.read(wine.path());
    }

    void archiveAfterTest(Wine wine) {
        merchant.afterTest(() ->
                merchant.login().patch(wine.path(), Map.of("status", "ARCHIVED")).expect(200, 404));
    }

    String idInAddress() {
        return page.url().substring(page.url().lastIndexOf('/') + 1);
    }

    /// Chooses a wine in the last list of wines, which shows only a hundred without a search.
    void choose(Wine wine) {
        page.getByLabel("Find a wine").last().fill(titleOf(wine));
        page.locator("select[name=productId]").last().selectOption(wine.id());
    }

    /// Returns the requests other than `GET` that the page has sent, each as its path and its body.
    List<String> sentChanges() {
        return changes.stream()
                .map(it ->
                        it.url().substring(address.length())
                                + (it.postData() == null ? "" : " " + it.postData()))
                .toList();
    }

    /// Changes the shop's responses on their way to the page, for a state that the tests cannot
    /// cause.
    ///
    /// @param path a regular expression for the whole path and query
    void alter(String path, Consumer<JsonNode> change) {
        page.route(
                matching(path),
                route -> {
                    var response = route.fetch();
                    var body = JsonMapper.shared().readTree(response.body());
                    change.accept(body);
                    route.fulfill(
                            new Route.FulfillOptions()
                                    .setResponse(response)
                                    .setBody(body.toString()));
                });
    }

    /// Stubs the shop's response to requests.
    ///
    /// @param path a regular expression for the whole path and query
    void stubResponse(String path, Supplier<?> body) {
        page.route(matching(path), route -> fulfill(route, body.get()));
    }

    static void fulfill(Route route, Object body) {
        route.fulfill(
                new Route.FulfillOptions()
                        .setContentType("application/json")
                        .setBody(JsonMapper.shared().writeValueAsString(body)));
    }

    /// Hides the orders of other tests, by giving the shop's lists of orders a wine to search for.
    void listOnlyOrdersOf(Wine wine) {
        page.route(
                matching("/api/orders\\?(?!.*q=[^&]).*scope=all.*"),
                route -> {
                    var url = route.request().url().replaceFirst("&q=(?=&|$)", "");
                    route.resume(new Route.ResumeOptions().setUrl(url + "&q=" + wine.id()));
                });
    }

    /// Makes the page's lists poll now. It needs `page.clock().install()`.
    void skipToNextPoll() {
        page.clock().fastForward(7_000);
    }

    /// Presses a button, and returns the response to the change that it sends.
    Response send(Locator button) {
        return page.waitForResponse(it -> !it.request().method().equals("GET"), button::click);
    }

    /// Returns a full hour in the shop's zone.
    Instant atHour(int daysAhead, int hour) {
        var day = LocalDate.ofInstant(shop.now(), SHOP_ZONE).plusDays(daysAhead);
        return day.atTime(hour, 0).atZone(SHOP_ZONE).toInstant();
    }

    /// Returns a time as staff type it.
    static String timeInput(Instant time) {
        return time.atZone(SHOP_ZONE).toLocalDateTime().truncatedTo(ChronoUnit.MINUTES).toString();
    }

    Pattern matching(String path) {
        return Pattern.compile("^" + address + path + "([?&]exactTotal=false)?$");
    }

    Locator dialog() {
        return page.locator("dialog[open]");
    }

    /// Confirms the open dialog, and waits until it has closed.
    void confirm() {
        dialog().locator("button.danger").click();
        assertThat(dialog()).isHidden();
    }

    /// Returns the field of the page's form that has exactly this label.
    Locator field(String label) {
        return page.locator("main form")
                .getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }

    static Locator button(Locator within, String name) {
        return within.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    static FilePayload csv(String text) {
        return new FilePayload("list.csv", "text/csv", text.getBytes(UTF_8));
    }

    /// Orders bottles, and pays them by card.
    static Order buy(Shopper customer, Wine wine, int bottles, Map<String, ?> fulfilment) {
        return customer.order(wine, bottles, Map.of("fulfilment", fulfilment)).pay();
    }

    /// Returns a delivered order of one bottle, whose customer has announced its return.
    Order newWithdrawal(Shopper customer, Wine wine) {
        var order = ship(buy(customer, wine, 1, DELIVERY));
        merchant.post(order.path() + "/delivery", Map.of());
        var withdrawal =
                customer.login().post(order.path() + "/withdrawals", wine.line(1)).expect(201);
        var path = "/api/withdrawals/" + withdrawal.body().get("id").asString();
        merchant.afterTest(() -> merchant.login().delete(path).expect(204, 404, 409));
        return order;
    }
}
