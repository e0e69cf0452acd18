package com.winemall.wholeshop;

import static com.winemall.wholeshop.BuyingIT.assertHeading;
import static com.winemall.wholeshop.BuyingIT.click;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.winemall.browser.Chromium;
import com.winemall.local.bench.Choice;
import com.winemall.local.bench.RecordedVisit;
import com.winemall.local.bench.Sale;
import com.winemall.local.client.CustomerFactory.Login;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.net.URI;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Records what a page in Chromium sends, and holds the pages of `./mall bench release` against it.
/// Both send the same, equally often. The exception is the order after its payment, which a page
/// loads only if the payment is slow or the provider's webhook comes first.
@Tag(MallExtension.ONE_PROCESS)
@ExtendWith(Chromium.class)
class RealPageIT {

    private static final URI SHOP = URI.create("http://localhost:8080");
    private static final String ORDER = "Order one bottle";

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private OfferClient offers;
    private Login real;
    private Login generated;

    @BeforeEach
    void record(Page page) {
        offers = new OfferClient(MALL.client(), MALL.admin());
        var logins = MALL.customers().withLogins(2, 2);
        real = logins.get(0);
        generated = logins.get(1);
        page.onRequest(request -> {
            if (request.url().startsWith(SHOP + "/")) {
                sent.add(
                        request.method() + " " + request.url().substring(SHOP.toString().length()));
            }
        });
        page.onWebSocket(socket -> {
            sent.add("GET " + URI.create(socket.url()).getPath());
            socket.onFrameSent(frame -> sent.add(frame.text()));
            socket.onFrameReceived(frame -> received.add(frame.text()));
        });
    }

    @Test
    void a_winner_who_pays(Page page) throws Exception {
        var sale = release(2);
        setCookies(page, "access", real.accessToken(), Instant.now().plusSeconds(600));
        open(page, sale);
        click(page, ORDER);
        assertHeading(page, "You came 1st. One bottle is reserved for you");
        page.getByLabel("old enough to buy alcohol").check();
        click(page, "Pay 39,000 won");
        page.waitForURL(Ports.STANDARD.page(Port.PAYMENTS) + "/**");
        click(page, "Pay");
        assertHeading(page, "Thank you! Your order is confirmed");
        page.waitForCondition(() ->
                sent.stream()
                        .dropWhile(it -> !it.startsWith("GET /orders/"))
                        .anyMatch(it -> it.contains("watch")));

        var bench = shapes(RecordedVisit.of(SHOP, sale, generated, "WITH_TOKEN"));

        var chromium = shapes(sent);
        assertThat(untilPaying(bench)).containsExactlyInAnyOrderElementsOf(untilPaying(chromium));
        assertThat(withoutOrder(bench)).containsExactlyInAnyOrderElementsOf(withoutOrder(chromium));
    }

    @Test
    void a_winner_of_six_wines(Page page) throws Exception {
        var wines = IntStream.range(0, 6).mapToObj(it -> offers.wine("Real " + it, 2)).toList();
        var id = offers.plannedOffer("Real", wines, 2, 1, false, Instant.now().plusSeconds(600));
        MALL.client().post("/api/sales/" + id + "/open", MALL.admin(), Map.of()).expect(200);
        var sale = new Sale(Sale.Kind.RELEASE, id, "", wines, 2, Instant.now());
        setCookies(page, "access", real.accessToken(), Instant.now().plusSeconds(600));
        page.addInitScript(Choice.oneOfEach(sale).script());

        open(page, sale);
        page.locator(".offer-bar .primary").click();
        page.getByLabel("old enough to buy alcohol").check();
        click(page, "Pay 234,000 won");
        page.waitForURL(Ports.STANDARD.page(Port.PAYMENTS) + "/**");
        click(page, "Pay");
        assertHeading(page, "Thank you! Your order is confirmed");

        var bench = shapes(RecordedVisit.of(SHOP, sale, generated, "WITH_TOKEN"));
        assertThat(untilPaying(bench))
                .containsExactlyInAnyOrderElementsOf(untilPaying(shapes(sent)));
    }

    @Test
    void a_customer_with_an_expired_token_who_comes_too_late(Page page) throws Exception {
        var sale = release(1);
        setCookies(page, "refresh", real.refreshToken(), Instant.now().minusSeconds(600));
        // The pushed state would take the button away before the click.
        page.addInitScript(
                """
                const parse = JSON.parse;
                JSON.parse = (text) => parse(text.replace('"status":"SOLD_OUT"', '"status":"OPEN"'));
                """);
        var winner = MALL.customers().create(1).getFirst();
        MALL.client()
                .post("/api/sales/" + sale.id() + "/entries", winner.accessToken(), Map.of())
                .expect(201);
        open(page, sale);
        click(page, ORDER);
        page.locator(".status-panel.settled").waitFor();

        var bench = RecordedVisit.of(SHOP, sale, generated, "REFRESHING");

        assertThat(shapes(bench)).containsExactlyInAnyOrderElementsOf(shapes(sent));
    }

    @Test
    void a_customer_who_logs_in_and_claims_a_coupon(Page page) throws Exception {
        var name = "Real " + UUID.randomUUID();
        var sale =
                new Sale(
                        Sale.Kind.COUPONS,
                        offers.campaign(name, 2),
                        name,
                        List.of(),
                        2,
                        Instant.now());
        page.navigate(SHOP + "/login?then=/coupons");
        page.getByLabel("Email address").fill(real.email());
        page.getByLabel("Password").fill(real.password());
        page.evaluate("localStorage.setItem('language', 'en')");
        click(page, "Log in");
        awaitPush(page);
        var offer = page.locator("li.coupon").filter(new Locator.FilterOptions().setHasText(name));
        offer.getByRole(AriaRole.BUTTON).click();
        offer.locator("code").waitFor();

        var bench = RecordedVisit.of(SHOP, sale, generated, "WITH_PASSWORD");

        assertThat(shapes(bench)).containsExactlyInAnyOrderElementsOf(shapes(sent));
    }

    @Test
    void the_script_for_real_pages_takes_no_countdown_for_a_waitlist_position(Page page) {
        var wines = List.of(offers.wine("Real", 2));
        var start = Instant.now().plusSeconds(600);
        var id = offers.plannedOffer("Real", wines, 2, 1, true, start);
        setCookies(page, "access", real.accessToken(), Instant.now().plusSeconds(600));
        open(page, new Sale(Sale.Kind.RELEASE, id, "", wines, 2, start));
        page.getByRole(AriaRole.TIMER).waitFor();

        var script = contentOf(Sale.class.getResource("/bench/click.js"));
        page.evaluate("void (%s)(null, Date.now()).then(it => window.seen = it)".formatted(script));
        MALL.client().post("/api/sales/" + id + "/open", MALL.admin(), Map.of()).expect(200);

        page.waitForCondition(() -> page.evaluate("window.seen") != null);
        assertThat(page.evaluate("'won' in window.seen")).isEqualTo(true);
    }

    private Sale release(int bottles) {
        var wine = offers.wine("Real", bottles);
        return new Sale(
                Sale.Kind.RELEASE,
                offers.release("Real", wine, bottles),
                "",
                List.of(wine),
                bottles,
                Instant.now());
    }

    private static void setCookies(Page page, String token, String value, Instant expiry) {
        page.context()
                .addCookies(
                        List.of(
                                new Cookie(token, value).setUrl(SHOP.toString()),
                                new Cookie("session", "" + expiry.getEpochSecond())
                                        .setUrl(SHOP.toString())));
    }

    private void open(Page page, Sale sale) {
        page.navigate(SHOP + sale.page());
        awaitPush(page);
    }

    private void awaitPush(Page page) {
        page.waitForCondition(
                () -> received.stream().anyMatch(frame -> frame.contains("\"resource\"")));
    }

    private static List<String> withoutOrder(List<String> shapes) {
        return shapes.stream().filter(it -> !it.equals("GET /api/orders/ID")).toList();
    }

    private static List<String> untilPaying(List<String> shapes) {
        return shapes.stream().takeWhile(it -> !it.startsWith("GET /orders/")).toList();
    }

    /// Leaves out ids, keys, the order of watched paths, and assets that come from the browser's
    /// cache.
    private static List<String> shapes(List<String> sent) {
        Set<String> cached = new HashSet<>();
        return sent.stream()
                .filter(it -> !it.startsWith("GET /assets/") || cached.add(it))
                // The benchmark models production, which has no local navigation bar.
                .filter(it -> !it.equals("GET /local-bar.js"))
                .map(it ->
                        it.replaceAll("[0-9a-f-]{36}", "ID")
                                .replaceAll("(\"key\":|\\?paymentKey=|\\?then=).*", ""))
                .map(it ->
                        it.contains("watch")
                                ? Stream.of(it.split("[\\[,\\]]")).sorted().toList().toString()
                                : it)
                .toList();
    }
}
