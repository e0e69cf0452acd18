package com.winemall.wholeshop;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.wholeshop.MallExtension.eventually;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.LoadState;
import com.winemall.browser.Chromium;
import com.winemall.local.client.Administrator;
import com.winemall.local.client.Customer;
import com.winemall.local.client.OfferClient;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

/// Opens each page of the console in a mall with 100,000 orders.
///
/// Runs last, by its name: the mall's audit does not hold afterwards.
@Tag(MallExtension.ONE_PROCESS)
@ExtendWith(Chromium.class)
@Tag("nightly")
class YearOfOrdersIT {

    private static final String SHOP = "http://localhost:8080";
    private static final Pattern USER = Pattern.compile("/api/users/([0-9a-f-]{36})");
    private static final Path PATHS = Path.of("../../frontend/src/main/web/console/paths.json");

    private static final List<String> SEARCHES =
            List.of(
                    "/console/customers?q=Kim",
                    "/console/customers?q=" + YearOfOrders.PHONE,
                    "/console/customers?q=00012345",
                    "/console/customers?q=customer12345@example.com",
                    "/console/customers/01800000-0000-7000-8000-000000029999",
                    "/console/orders?page=3000",
                    "/console/orders?q=Year",
                    "/console/orders?q=00012345",
                    "/console/orders?q=customer12345@example.com",
                    "/console/orders?status=DELIVERED",
                    "/console/deliveries",
                    "/console/sagas?page=3000",
                    "/console/sagas?q=Year",
                    "/console/sagas?state=ORDER_PAID",
                    "/console/sagas?stuck=true",
                    "/console/packing?status=DELIVERED",
                    "/console/packing?status=DELIVERED&q=T12345",
                    "/console/packing?status=CANCELLED",
                    "/console/emails?status=SENT",
                    "/console/emails?status=SUPPRESSED",
                    "/console/emails?q=customer12345@example.com");

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void every_page_of_the_console_gets_its_responses(Page page) throws SQLException {
        var ids = fill();
        page.navigate(SHOP + "/console");
        page.evaluate("localStorage.setItem('language', 'en')");
        page.getByLabel("Email address").fill(Administrator.EMAIL);
        page.getByLabel("Password").fill(Administrator.PASSWORD);
        BuyingIT.click(page, "Log in");
        assertThat(page.getByText("Oldest payment")).isVisible();

        for (var path : pages(ids)) {
            checkResponses(
                    callsOf(page, path).stream()
                            .collect(toMap(call -> call, YearOfOrdersIT::statusOf)));
        }

        page.navigate(SHOP + "/console/customers?q=" + YearOfOrders.PHONE);
        page.getByLabel("Customers found").getByText("Kim 12345").click();
        assertThat(page.getByText("when it was sold out")).isVisible();
    }

    /// @return an id for the pages of each kind, by the path before it
    private static Map<String, String> fill() throws SQLException {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var wine = offers.wine("Year", 10);
        var customer = MALL.customers().create(1).getFirst();
        var release = offers.release("Year", wine, 1);
        post("/api/sales/" + release + "/close", MALL.admin(), Map.of());
        var order = delivered(wine, customer);
        eventually()
                .until(() ->
                        YearOfOrders.exists(
                                "orders",
                                "sale where id = '%s' and status = 'CLOSED'".formatted(release)));
        eventually()
                .until(() ->
                        YearOfOrders.exists(
                                "notifications",
                                "email where cause = '%s' and kind = 'ORDER_PAID' and status = 'SENT'"
                                        .formatted(order)));
        new YearOfOrders(order, customer.id(), release).fill();
        var allocation =
                post(
                        "/api/sales",
                        MALL.admin(),
                        Map.of(
                                "kind",
                                "ALLOCATION",
                                "name",
                                "Year",
                                "productId",
                                wine,
                                "quantity",
                                1,
                                "startsAt",
                                Instant.now().plus(Duration.ofDays(1)).toString(),
                                "endsAt",
                                Instant.now().plus(Duration.ofDays(9)).toString()));
        var words = Map.of("en", "Year");
        var announcement =
                post(
                        "/api/announcements",
                        MALL.admin(),
                        Map.of("subject", words, "message", words, "saleId", allocation));
        // A webhook needs a recent login.
        MALL.logIn();
        var webhook =
                post(
                        "/api/webhooks",
                        MALL.admin(),
                        Map.of(
                                "name",
                                "Year",
                                "url",
                                "http://127.0.0.1:1/",
                                "topics",
                                List.of("ORDERS"),
                                "active",
                                false));
        var priceChange =
                post(
                        "/api/price-changes",
                        MALL.admin(),
                        Map.of("ids", List.of(wine), "rule", Map.of("percent", 5)));
        return Map.of(
                "/console/price-changes/",
                priceChange,
                "/console/webhooks/",
                webhook,
                "/console/announcements/",
                announcement,
                "/console/orders/",
                order,
                "/console/packing/",
                order,
                "/console/customers/",
                YearOfOrders.CALLER,
                "/console/sales/plan/",
                release,
                "/console/sales/",
                release,
                "/console/allocations/",
                allocation,
                "/console/stock/",
                wine);
    }

    /// Placed by staff, and paid by its customer.
    private static String delivered(String wine, Customer customer) {
        var address =
                Map.of(
                        "recipient",
                        "Kim Minji",
                        "phone",
                        "010-9999-9999",
                        "postalCode",
                        "04524",
                        "line1",
                        "110 Sejong-daero");
        var order =
                post(
                        "/api/customers/" + customer.id() + "/orders",
                        MALL.admin(),
                        Map.of(
                                "lines",
                                List.of(Map.of("productId", wine, "quantity", 1)),
                                "fulfilment",
                                Map.of("type", "DELIVERY", "address", address)));
        var path = "/api/orders/" + order;
        awaitStatus(path, "NOTPAYED");
        assertThat(
                        Instant.parse(
                                MALL.client()
                                        .get(path, MALL.admin())
                                        .body()
                                        .get("paymentDueAt")
                                        .asString()))
                .isAfter(Instant.now().plus(Duration.ofHours(23)));
        post(
                path + "/payment",
                customer.accessToken(),
                Map.of("method", "CARD", "token", "tok_ok"));
        awaitStatus(path, "PREPARING");
        post(path + "/shipment", MALL.admin(), Map.of("carrier", "CJ", "trackingNumber", "1"));
        post(path + "/delivery", MALL.admin(), Map.of());
        return order;
    }

    private static void awaitStatus(String order, String status) {
        eventually()
                .until(
                        () ->
                                MALL.client()
                                        .get(order, MALL.admin())
                                        .body()
                                        .path("status")
                                        .asString(),
                        status::equals);
    }

    /// @return the id in the response
    private static String post(String path, String token, Object body) {
        return MALL.client()
                .post(path, token, body)
                .expect(200, 201, 202)
                .body()
                .get("id")
                .asString();
    }

    private static List<String> pages(Map<String, String> ids) {
        List<String> pages = new ArrayList<>();
        for (var entry : JsonMapper.shared().readTree(PATHS)) {
            var path = entry.asString();
            int id = path.indexOf("{id}");
            if (id >= 0) {
                assertThat(ids).as("an id for " + path).containsKey(path.substring(0, id));
                path = path.replace("{id}", ids.get(path.substring(0, id)));
            }
            pages.add(path);
        }
        pages.addAll(SEARCHES);
        return pages;
    }

    private static Set<String> callsOf(Page page, String path) {
        Set<String> calls = new LinkedHashSet<>();
        Consumer<Request> listener =
                request -> {
                    if (request.method().equals("GET")
                            && request.url().startsWith(SHOP + "/api/")) {
                        calls.add(request.url().substring(SHOP.length()));
                    }
                };
        page.onRequest(listener);
        page.navigate(SHOP + path);
        assertThat(page.locator("h1")).isVisible();
        page.waitForLoadState(LoadState.NETWORKIDLE);
        page.offRequest(listener);
        page.navigate("about:blank");
        return calls;
    }

    /// Sends all of a page's requests concurrently.
    ///
    /// @param calls the requests, each with its expected status
    private static void checkResponses(Map<String, Integer> calls) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            calls.keySet().stream()
                    .map(call ->
                            CompletableFuture.runAsync(
                                    () ->
                                            MALL.client()
                                                    .get(call, MALL.admin())
                                                    .expect(calls.get(call)),
                                    threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /// The tests before this one leave orders of deleted accounts, whose names the pages request.
    private static int statusOf(String call) {
        var user = USER.matcher(call);
        try {
            return user.matches()
                            && !YearOfOrders.exists(
                                    "users",
                                    "user_account where id = '%s'".formatted(user.group(1)))
                    ? 404
                    : 200;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
