package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.LoadState;
import com.microsoft.playwright.options.ScreenshotAnimations;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/// Creates the screenshots of the README and the merchant's guide, and the pictures of links to
/// wines without a photo. The screenshots follow a new mall through its first month, so this class
/// needs a shop of its own, and its tests have an order.
@EnabledIfSystemProperty(named = "winemall.pictures.write", matches = "true")
@Tag("by-name")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PicturesIT extends ConsoleTest {

    private static final Path PICTURES = Path.of("../../docs/pictures");
    private static final Map<String, ?> HOME =
            deliveryTo("Kim Seoyeon", "010-0000-0000", "110 Sejong-daero, Jung-gu, Seoul");

    /// The orders of each day, up to today. The sample release is still open after these days.
    private static final List<Integer> ORDERS_PER_DAY =
            List.of(
                    1, 1, 2, 1, 0, 1, 1, 2, 3, 2, 1, 0, 1, 2, 1, 3, 2, 1, 1, 0, 2, 2, 3, 2, 1, 1, 3,
                    7);

    private static final List<String> BEST_SELLERS =
            List.of(
                    "Almaviva",
                    "Tignanello",
                    "Talbot",
                    "Bollinger",
                    "Caymus",
                    "Ruinart",
                    "Melchor");

    /// The pictures show a shop whose servers have the same time, as they do outside of tests.
    @BeforeEach
    void hide_that_the_clock_was_advanced() {
        alter(
                "/api/databases",
                all ->
                        all.get("databases")
                                .forEach(it -> it.withArray("differingClocks").removeAll()));
    }

    @Test
    @Order(1)
    void shelf() {
        page.setViewportSize(1280, 1100);
        open("/");

        assertThat(page.locator("main img").first()).isVisible();
        save("shelf");
    }

    @Test
    @Order(1)
    void wine() {
        openOnPhone("/products/" + sample("Almaviva").id() + "?lang=ko");

        save("wine");
    }

    @Test
    @Order(1)
    void release() {
        var release =
                merchant.read("/api/sales?size=100")
                        .get("content")
                        .valueStream()
                        .filter(it -> it.get("name").asString().startsWith("Sassicaia"))
                        .findFirst()
                        .orElseThrow();
        logIn(newCustomer("Sora").login());

        openOnPhone("/sales/" + release.get("id").asString());

        save("release");
    }

    @Test
    @Order(2)
    void order() {
        var customer = newCustomer("Sora");
        var order = customer.order(sample("Almaviva"), 2, Map.of("fulfilment", PICKUP));
        logIn(customer.login());
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));

        openOnPhone("/orders/" + order.id());

        save("order");
        order.cancel();
    }

    @Test
    @Order(3)
    void checklist() {
        hideTheShop();
        merchant.changeSettings("branding", branding -> branding.put("name", "WineMall"));

        openConsole("/console/opening", 920);

        assertThat(page.getByText("Name your shop")).isVisible();
        save("console-checklist");
    }

    @Test
    @Order(4)
    void plan_of_a_release() {
        openConsole("/console/sales/new?wine=" + sample("Almaviva").id(), 742);

        field("Bottles").fill("48");

        assertThat(page.locator(".release-preview")).containsText("48 bottles");
        save("console-plan");
    }

    @Test
    @Order(4)
    void list_of_an_allocation() {
        var rows = new StringBuilder();
        int bottles = 3;
        for (var name : List.of("Kim Seoyeon", "Lee Jun", "Park Sora")) {
            var email = name.split(" ", 2)[1].toLowerCase(Locale.ROOT) + "@example.com";
            signUp(name, email);
            rows.append("%s\t%d\n".formatted(email, bottles--));
        }
        var start = shop.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.DAYS);
        var terms =
                Map.of(
                        "kind",
                        "ALLOCATION",
                        "name",
                        "Château Margaux 2015",
                        "endsAt",
                        start.plus(Duration.ofDays(7)));
        var allocation = merchant.planSale(sample("Château Margaux"), 6, start, terms);
        openConsole("/console/allocations/" + allocation.id(), 860);

        page.getByLabel("Paste from your spreadsheet").fill(rows.toString().strip());

        assertThat(page.getByText("3 customers")).isVisible();
        save("console-allocation");
    }

    @Test
    @Order(5)
    void a_month_of_orders() {
        var customers =
                Stream.of("Lee Jun", "Park Sora", "Choi Minji").map(this::newCustomer).toList();
        var wines = BEST_SELLERS.stream().map(this::sample).toList();
        int sold = 0;
        for (int day = 1; day <= ORDERS_PER_DAY.size(); day++) {
            shop.advanceClockTo(atHour(1, 14));
            for (int left = ORDERS_PER_DAY.get(day - 1); left > 0; left--, sold++) {
                var customer = customers.get(day % customers.size());
                var order = buy(customer, wines.get(sold % wines.size()), 1 + sold % 3, HOME);
                if (day < ORDERS_PER_DAY.size()) {
                    merchant.post(ship(order).path() + "/delivery", Map.of());
                }
            }
        }

        assertThat(merchant.read("/api/today").at("/inShop/toPack").asInt())
                .isEqualTo(ORDERS_PER_DAY.getLast());
    }

    @Test
    @Order(6)
    void sales() {
        var today = LocalDate.ofInstant(shop.now(), SHOP_ZONE);
        var first = today.minusDays(ORDERS_PER_DAY.size() - 1);

        openConsole(
                "/console/reports/sales?from=%s&until=%s".formatted(first, today.minusDays(1)),
                810);

        assertThat(heading("By wine")).isVisible();
        save("console-sales");
    }

    @Test
    @Order(6)
    void today() {
        var customer = newCustomer("Kim Seoyeon");
        newWithdrawal(customer, sample("Tignanello"));
        merchant.post(buy(customer, sample("Krug"), 1, PICKUP).path() + "/readiness", Map.of());
        merchant.planSale(sample("Opus One"), 24, atHour(2, 19), Map.of("name", "Opus One 2019"));

        openConsole("/console", 742);

        assertThat(page.getByText("System: All systems operational")).isVisible();
        save("console-today");
    }

    @Test
    @Order(7)
    void wines() {
        openConsole("/console/stock", 684);

        assertThat(link("Château Margaux 2015")).isVisible();
        save("console-wines");
    }

    @Test
    @Order(8)
    void packing() {
        var almaviva = sample("Almaviva");
        var lines = List.of(almaviva.line(2), sample("Cloudy Bay").line(3));
        var order =
                newCustomer("Kim Seoyeon")
                        .order(almaviva, 2, Map.of("lines", lines, "fulfilment", HOME))
                        .pay();

        openConsole("/console/packing/" + order.id(), 440);

        assertThat(page.getByText("110 Sejong-daero")).isVisible();
        save("console-packing");
    }

    @Test
    @Order(9)
    void open_release() {
        var terms = Map.of("name", "Viña Almaviva 2020", "hasWaitlist", true);
        var release = merchant.openSale(sample("Almaviva"), 48, terms);
        var orders =
                shop.newShoppers(17).stream().map(it -> it.orderOf(it.enter(release))).toList();
        orders.subList(0, 12).forEach(order -> order.pay());
        eventually()
                .until(() -> merchant.read(release.path() + "/holders").get("content").size() == 5);

        openConsole("/console/sales/" + release.id(), 660);

        assertThat(page.getByLabel("Reserved, awaiting payment").locator("tbody tr")).hasCount(5);
        assertThat(page.getByText("No requests yet.")).isVisible();
        assertThat(page.locator(".stats").first()).containsText("Sold");
        assertThat(link("Viña Almaviva 2020")).isVisible();
        save("console-release");
    }

    @Test
    @Order(10)
    void release_in_motion() throws IOException {
        var wine = sample("Almaviva");
        merchant.receive(wine, 36);
        var start = atHour(1, 19);
        var release = merchant.planSale(wine, 36, start, Map.of("name", "Viña Almaviva 2020"));
        shop.advanceClockTo(start.minusSeconds(20));
        var shoppers = shop.newShoppers(30);
        logIn(newCustomer("Sora").login());
        page.setViewportSize(1000, 600);
        open("/sales/" + release.id());

        try (var picture = new MovingPicture(page, PICTURES.resolve("release.gif"))) {
            // The button becomes active one second before the start.
            for (int seconds = 4; seconds > 1; seconds--) {
                page.waitForFunction(
                        "text => document.querySelector('main').innerText.includes(text)",
                        "00:0" + seconds);
                picture.addFrame(Duration.ofMillis(700));
            }
            assertThat(button("Order one bottle")).isEnabled();
            merchant.awaitStatus(release, "OPEN");
            picture.addFrame(Duration.ofMillis(700));
            for (int won = 6; won <= shoppers.size(); won += 6) {
                Shopper.atOnce(shoppers.subList(won - 6, won), it -> it.enter(release).expect(201));
                assertBottlesLeft(36 - won);
                picture.addFrame(Duration.ofMillis(300));
            }
            button("Order one bottle").click();
            assertThat(heading("You came 31st")).isVisible();
            assertBottlesLeft(5);
            page.waitForLoadState(LoadState.NETWORKIDLE);
            picture.addFrame(Duration.ofSeconds(3));
        }
    }

    @Test
    @Order(11)
    void stock_rollback() {
        var order = newCustomer("Sora").order(sample("Talbot"), 1, Map.of("promoCode", "MISTYPED"));

        openConsole("/console/orders/" + order.awaitStatus("CANCELLED").id(), 1400);

        page.locator(".saga-sequence")
                .screenshot(
                        new Locator.ScreenshotOptions()
                                .setPath(PICTURES.resolve("console-saga.png")));
    }

    private void assertBottlesLeft(int bottles) {
        assertThat(page.locator("main"))
                .containsText(Pattern.compile("(?<!\\d)" + bottles + "\\s*left"));
    }

    private Wine sample(String words) {
        var found = merchant.read("/api/products?q=" + URLEncoder.encode(words, UTF_8));
        return new Wine(found.at("/content/0/id").asString());
    }

    /// The customers of load tests have addresses that no picture should show.
    private void signUp(String name, String email) {
        var password = UUID.randomUUID().toString();
        var account = Map.of("email", email, "name", name, "password", password);
        shop.gateway().post("/api/users", null, account).expect(201);
        shop.confirmAddress(email, password);
    }

    private void openOnPhone(String path) {
        page.setViewportSize(390, 844);
        open(path);
        assertThat(page.locator("main img").first()).isVisible();
    }

    private void openConsole(String path, int height) {
        page.setViewportSize(1280, height);
        openAsAdministrator(path);
        assertThat(page.locator("main h1")).isVisible();
    }

    private void save(String name) {
        page.waitForLoadState(LoadState.NETWORKIDLE);
        page.evaluate("scrollTo(0, 0)");
        page.screenshot(
                new Page.ScreenshotOptions()
                        .setAnimations(ScreenshotAnimations.DISABLED)
                        .setPath(PICTURES.resolve(name + ".png")));
    }

    /// In the middle, because messengers cut the picture to a square or to 2:1.
    @ParameterizedTest
    @CsvSource({
        "RED, Red",
        "WHITE, White",
        "ROSE, Rosé",
        "SPARKLING, Sparkling",
        "DESSERT, Dessert",
        "FORTIFIED, Fortified",
        "GOODS, Goods"
    })
    void bottle(String type, String name) throws IOException {
        // The label names only the type. The shop accepts no wine without a producer or a country.
        var id = "018f0000-0000-7000-8000-000000000001";
        var wine = (ObjectNode) merchant.read(sample("Almaviva").path());
        wine.put("id", id)
                .put("type", type)
                .put("name", name)
                .put("producer", "")
                .putNull("vintage");
        Stream.concat(Stream.of(wine), wine.get("localized").valueStream())
                .forEach(names ->
                        ((ObjectNode) names)
                                .put("country", "")
                                .put("region", "")
                                .putArray("grapes"));
        stubResponse("/api/products/" + id, () -> wine);
        open("/products/" + id);

        var png =
                page.locator(".bottle img")
                        .evaluate(
                                """
                                async bottle => {
                                  bottle.src = bottle.src.replaceAll("N.V.", "");
                                  await bottle.decode();
                                  const canvas = document.createElement("canvas");
                                  Object.assign(canvas, { width: 1200, height: 630 });
                                  const pen = canvas.getContext("2d");
                                  pen.fillStyle = "#f4f5f1";
                                  pen.fillRect(0, 0, 1200, 630);
                                  const width = (560 * bottle.width) / bottle.height;
                                  pen.drawImage(bottle, 600 - width / 2, 30, width, 560);
                                  return canvas.toDataURL().split(",")[1];
                                }
                                """);

        Files.write(
                Path.of(
                        "../../gateway/src/main/resources/bottles",
                        type.toLowerCase(Locale.ROOT) + ".png"),
                Base64.getDecoder().decode(png.toString()));
    }
}
