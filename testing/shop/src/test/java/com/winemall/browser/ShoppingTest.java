package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Merchant.with;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.winemall.shop.Login;
import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shop;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A test of the storefront, with the scenes and the faults that several classes need.
abstract class ShoppingTest extends BrowserTest {

    /// The id of the local mall's store at Gwanghwamun.
    static final String STORE = "0199a0b0-0000-7000-8000-000000000101";

    static final Map<String, ?> PICKUP = Map.of("type", "PICKUP", "storeId", STORE);

    /// The fields of a wine whose title is as long as the longest ones in merchants' lists.
    static final Map<String, ?> LONG_TITLE =
            Map.of(
                    "producer", "Wwe. Dr. H. Thanisch Erben Müller-Burggraef",
                    "name", "Berncasteler Doctor Riesling Trockenbeerenauslese",
                    "producerKo", "닥터 타니쉬 에르벤 뮐러 부르크그라프",
                    "nameKo", "베른카스텔러 독토어 리슬링 트로켄베렌아우스레제",
                    "vintage", 2018);

    private final List<String> forbidden = new CopyOnWriteArrayList<>();

    @AfterEach
    void no_page_requested_more_than_its_reader_may_do() {
        // A route cannot fetch its response while the browser closes.
        page.unrouteAll();
        assertThat(forbidden).isEmpty();
    }

    /// Returns a new user whose address is not confirmed, and whose age is not checked.
    static Login signUp(Shop shop) {
        var email = unique("kim") + "@example.test";
        var password = unique("a long secret");
        var account =
                Map.of("email", email, "name", "Kim Seoyeon", "password", password, "locale", "en");
        shop.gateway().post("/api/users", null, account).expect(201);
        return shop.shopper(email, password).login();
    }

    /// Adds a wine for 250,000 won.
    Wine addWine(int bottles) {
        return addWine(bottles, Map.of());
    }

    /// @param more additional fields, as for [com.winemall.shop.Merchant#addWine(int, Map)]
    Wine addWine(int bottles, Map<String, ?> more) {
        return merchant.addWine(bottles, with(Map.of("price", 250_000), more));
    }

    /// Returns a wine of a new mall, which a test must not change.
    Wine sampleWine(String words) {
        return new Wine(merchant.read("/api/products?q=" + words).at("/content/0/id").asString());
    }

    /// Returns an order of two bottles for 450,000 won in all, which can be paid.
    Order unpaidOrder(Shopper customer) {
        return unpaidOrder(customer, Map.of());
    }

    /// @param more further fields of `POST /api/orders`
    Order unpaidOrder(Shopper customer, Map<String, ?> more) {
        var wine = addWine(2, Map.of("price", 225_000));
        return customer.order(wine, 2, more).awaitStatus("NOTPAYED");
    }

    /// Returns the radio button of a store's ID, or of `DELIVERY`.
    Locator place(String value) {
        return page.locator("[name=place][value='" + value + "']");
    }

    /// Chooses a store's ID or `DELIVERY`, after expanding a known choice.
    void choosePlace(String value) {
        assertThat(place(value)).isAttached();
        if (place(value).isHidden()) {
            button("Change Delivery method").click();
        }
        place(value).check();
    }

    /// Confirms the age, as the checkout asks before a customer's first order, and orders.
    void orderAndPay(String total) {
        page.getByLabel("old enough to buy alcohol").check();
        button("Order and pay " + total).click();
    }

    /// Opens the login link that was sent to an address without an account, and creates one.
    void signUpWithLink(String address) {
        page.navigate(shop.awaitLink(address, "/login-link"));
        button("Continue").click();
        page.locator("[name=name]").fill("Kim Seoyeon");
        button("Create an account").click();
    }

    /// Waits for the window of the payment simulator, and goes back from there to the order.
    Order leavePayment(Shopper customer) {
        link("Go back without paying").click();
        var order = shownOrder(customer);
        page.getByRole(AriaRole.TIMER).waitFor();
        return order;
    }

    /// Finds a delivery address on an order's page. The text alone is ambiguous: the collapsed
    /// address form lists it too, as soon as the previous addresses have loaded.
    Locator shownAddress(String place) {
        return page.getByText(place).and(page.locator(":not(option)"));
    }

    /// Returns the order whose page the browser is about to show.
    Order shownOrder(Shopper customer) {
        page.waitForURL(Pattern.compile("/orders/"));
        return new Order(customer, page.url().substring(page.url().lastIndexOf('/') + 1));
    }

    /// Gives a customer a coupon for 50,000 won, and returns its code.
    String giveCoupon(Shopper customer, long minimumSubtotal) {
        var campaign =
                merchant.startCampaign(1, 50_000, Map.of("minimumSubtotal", minimumSubtotal));
        // The campaign opens a moment after it was created.
        return eventually()
                .until(() -> customer.claim(campaign).body(), claim -> claim.has("couponCode"))
                .get("couponCode")
                .asString();
    }

    /// Opens a release of 60 bottles of a new wine.
    Sale openRelease(Map<String, ?> more) {
        return merchant.openSale(addWine(60), 60, more);
    }

    /// Plans a release of 60 bottles of a new wine.
    Sale planRelease(Duration startsIn, Map<String, ?> more) {
        return merchant.planSale(addWine(60), 60, shop.now().plus(startsIn), more);
    }

    /// Leaves delivery as the only fulfilment type.
    void closeTheStores() {
        merchant.changeSettings("pickup", pickup -> pickup.put("offered", false));
    }

    /// Lets the same time pass for the shop and for the open page, whose timers then run. The test
    /// has to call `page.clock().install()` before it opens the page.
    ///
    /// The page takes the shop's time from each response, so a response between the two steps would
    /// let the time pass twice. [#openAndConnect] waits for the last response to a page that opens.
    void advanceClocks(Duration by) {
        shop.advanceClock(by);
        page.clock().fastForward(by.toMillis());
    }

    void open(Wine wine) {
        open(pageOf(wine));
    }

    void open(Sale sale) {
        open(pageOf(sale));
    }

    void open(Order order) {
        open(pageOf(order));
    }

    static String pageOf(Wine wine) {
        return "/products/" + wine.id();
    }

    static String pageOf(Sale sale) {
        return "/sales/" + sale.id();
    }

    static String pageOf(Order order) {
        return "/orders/" + order.id();
    }

    /// Changes the HTML document of a page on its way to the browser.
    void changeDocument(String path, UnaryOperator<String> change) {
        // Chromium lets a document that was replaced open no connection to this machine.
        page.routeWebSocket("**/live", _ -> {});
        page.route(
                address + path,
                route -> {
                    var document = route.fetch();
                    var body = change.apply(document.text());
                    route.fulfill(new Route.FulfillOptions().setResponse(document).setBody(body));
                });
    }

    /// Returns a document of the shop with another currency, which has two decimals. The settings
    /// cannot do that, because the currency is fixed with the shop's first order.
    static String inCurrency(String currency, String document) {
        return document.replace(
                "KRW&quot;,&quot;currencyDigits&quot;:0",
                currency + "&quot;,&quot;currencyDigits&quot;:2");
    }

    /// Stubs a provider that hosts a script.
    void serveScript(String url, String script) {
        page.route(
                url,
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("text/javascript")
                                        .setBody(script)));
    }

    static void respond(Route route, Object body) {
        route.fulfill(
                new Route.FulfillOptions()
                        .setContentType("application/json")
                        .setBody(json(body).toString()));
    }

    static void reject(Route route, int status, String code) {
        route.fulfill(
                new Route.FulfillOptions()
                        .setStatus(status)
                        .setContentType("application/problem+json")
                        .setBody(json(Map.of("status", status, "code", code)).toString()));
    }

    static JsonNode json(Object value) {
        return JsonMapper.shared().valueToTree(value);
    }

    /// Sends an intercepted request to the shop, and returns the response without giving it to the
    /// page.
    static APIResponse forward(Route route) {
        // The gateway accepts the cookie only with this header, which the browser adds later.
        var headers = new HashMap<>(route.request().headers());
        headers.put("sec-fetch-site", "same-origin");
        return route.fetch(new Route.FetchOptions().setHeaders(headers));
    }

    void openAs(String role, String path) {
        page.onResponse(response -> {
            if (response.status() == 403) {
                forbidden.add(response.url());
            }
        });
        logInAs(role);
        open(path);
    }

    /// Opens a page, and returns when the gateway has confirmed its WebSocket.
    void openAndConnect(String path) {
        List<String> frames = new ArrayList<>();
        page.onWebSocket(socket -> socket.onFrameReceived(frame -> frames.add(frame.text())));
        open(path);
        page.waitForCondition(() -> frames.stream().anyMatch(it -> it.contains("\"watching\"")));
    }

    /// Returns a list that gets each entry to a sale that the frontend sends from now on, as JSON.
    /// They send it on their WebSocket if that is connected, and otherwise as a request.
    List<String> recordEntries() {
        List<String> entries = new ArrayList<>();
        page.onRequest(request -> {
            if (request.url().endsWith("/entries")) {
                entries.add(request.postData());
            }
        });
        page.onWebSocket(socket ->
                socket.onFrameSent(frame -> {
                    if (frame.text().contains("\"enter\"")) {
                        entries.add(frame.text());
                    }
                }));
        return entries;
    }

    /// Lets the shop carry out the next such request, and reports to the page that it was
    /// unavailable.
    void loseNextResponse(String url) {
        page.route(
                url,
                route -> {
                    assertThat(forward(route).ok()).isTrue();
                    reject(route, 503, "SERVICE_UNAVAILABLE");
                },
                new Page.RouteOptions().setTimes(1));
    }

    /// Makes the frontend pay as in a shop whose provider has a script. The payment simulator has a
    /// page of its own instead, but accepts its test cards from anywhere.
    ///
    /// @param parameters what the provider's script needs
    void payOnTheShopsPage(Map<String, String> parameters) {
        page.route(
                "**/payment-sessions",
                route -> {
                    var order = route.request().url().split("/")[5];
                    changeResponse(
                            route,
                            session ->
                                    session.put("url", "/pay/" + order)
                                            .set("parameters", json(parameters)));
                });
    }

    /// Gives the page the shop's response with a change.
    static void changeResponse(Route route, Consumer<ObjectNode> change) {
        var response = forward(route);
        var body = (ObjectNode) JsonMapper.shared().readTree(response.text());
        change.accept(body);
        route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(body.toString()));
    }
}
