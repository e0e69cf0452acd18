package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.LoadState;
import com.microsoft.playwright.options.ScreenshotAnimations;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Look;
import com.winemall.settings.Opening;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/// Creates the screenshots of the README and the merchant's guide, and the pictures of links to
/// wines without a photo.
@FakeShopTest
@ExtendWith(Chromium.class)
@EnabledIfSystemProperty(named = "winemall.pictures.write", matches = "true")
@Tag("by-name")
class PicturesIT {

    private static final Path PICTURES = Path.of("../../docs/pictures");
    private static final String CLOUDY_BAY = "018f0000-0000-7000-8000-000000000002";
    private static final String PAID = "018f0000-0000-7000-8000-00004c2e91b7";

    private final FakeShop shop;
    private final String address;
    @AutoClose private final GatewaySettings settings;

    PicturesIT(FakeShop shop, CurrentSettings settings, @LocalServerPort int port) {
        this.shop = shop;
        this.settings = new GatewaySettings(settings);
        this.address = "http://localhost:" + port;
    }

    /// The shop of the other tests has an odd name and many faults, which no picture should show.
    @BeforeEach
    void open_an_ordinary_shop() {
        // Opening the shop does not restore the order of its wines.
        shop.wines.clear();
        shop.open();
        settings.set(new Look("WineMall", null, null, null, null));
        shop.console.setResponse(
                "/api/sagas/summary", Map.of("open", List.of(), "minutes", List.of()));
        List.of(
                        "/api/dead-letters",
                        "/api/notifications",
                        "/api/payments/differences",
                        "/api/audit/findings",
                        "/api/replenishments")
                .forEach(path -> shop.console.list(path).clear());
    }

    @ParameterizedTest
    @CsvSource({
        "shelf,   /,                  1280, 1060, en, LIGHT",
        "wine,    /products/WINE,     390,  844,  ko, LIGHT",
        "release, /events/open,       390,  844,  en, LIGHT",
        "order,   /orders/UNPAID,     390,  844,  en, DARK"
    })
    void storefront(
            String name,
            String path,
            int width,
            int height,
            String language,
            ColorScheme scheme,
            Page page) {
        StorefrontIT.logIn(page, address);
        page.evaluate("language => localStorage.setItem('language', language)", language);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        page.setViewportSize(width, height);

        page.navigate(
                address
                        + path.replace("WINE", FakeShop.ALMAVIVA)
                                .replace("UNPAID", FakeShop.UNPAID));

        assertThat(page.locator("main img").first()).isVisible();
        save(page, name);
    }

    @ParameterizedTest
    @CsvSource({
        "today,   /console,                                         742",
        "wines,   /console/stock,                                   684",
        "sales,   /console/sales?from=2026-03-01&until=2026-03-30,  810"
    })
    void console(String name, String path, int height, Page page) {
        // These pages ask for the scarcest wines first, and the fake does not sort.
        var scarcestFirst =
                shop.wines.values().stream()
                        .sorted(Comparator.comparingInt(wine -> (int) wine.get("available")))
                        .toList();
        shop.wines.clear();
        scarcestFirst.forEach(wine -> shop.wines.put(FakeShop.text(wine, "id"), wine));

        openConsole(page, path, height);

        save(page, "console-" + name);
    }

    @Test
    void open_release(Page page) {
        var holders = shop.console.list("/api/events/open/holders");
        var first = holders.removeFirst();
        for (int number = 13; number <= 17; number++) {
            Map<String, Object> holder = new HashMap<>(first);
            holder.putAll(Map.of("number", number, "orderId", UUID.randomUUID().toString()));
            holders.add(holder);
        }

        openConsole(page, "/console/events/open", 644);

        save(page, "console-release");
    }

    @Test
    void checklist(Page page) {
        shop.opening.gaps = List.of("TERMS", "TRIAL_ORDER");
        shop.opening.settings =
                shop.opening.settings.with(new Look("WineMall", null, null, null, null));
        settings.set(new Opening(false));

        openConsole(page, "/console/opening", 920);

        save(page, "console-checklist");
    }

    @Test
    void plan_of_a_release(Page page) {
        shop.wines.get(FakeShop.ALMAVIVA).put("available", 60);
        openConsole(page, "/console/events/new?wine=" + FakeShop.ALMAVIVA, 742);

        page.getByLabel("Bottles", new Page.GetByLabelOptions().setExact(true)).fill("48");

        assertThat(page.locator(".release-preview")).containsText("48 bottles");
        save(page, "console-plan");
    }

    @Test
    void list_of_an_allocation(Page page) {
        openConsole(page, "/console/allocations/" + FakeAllocations.ID, 860);

        page.getByLabel("Paste from your spreadsheet")
                .fill("seoyeon@example.com\t3\njun@example.com\t2\nsora@example.com\t1");

        assertThat(page.getByText("3 customers")).isVisible();
        save(page, "console-allocation");
    }

    @Test
    void packing(Page page) {
        var lines = List.of(line(FakeShop.ALMAVIVA, 2), line(CLOUDY_BAY, 3));
        long subtotal = lines.stream().mapToLong(it -> (long) it.get("amount")).sum();
        var home = FakeDeliveries.address("Kim Seoyeon", "2130 Hannuri-daero, Sejong");
        shop.order(PAID, lines, subtotal, 0)
                .putAll(
                        Map.of(
                                "status",
                                "PREPARING",
                                "customerId",
                                FakeCustomers.KIM,
                                "fulfilment",
                                Map.of("type", "DELIVERY", "address", home)));

        openConsole(page, "/console/packing/" + PAID, 440);

        save(page, "console-packing");
    }

    private Map<String, Object> line(String wineId, int quantity) {
        var wine = shop.wines.get(wineId);
        long price = ((Number) wine.get("price")).longValue();
        return Map.of(
                "productId",
                wineId,
                "name",
                wine.get("title"),
                "unitPrice",
                price,
                "quantity",
                quantity,
                "amount",
                price * quantity,
                "discount",
                0);
    }

    private void openConsole(Page page, String path, int height) {
        shop.role = "ADMIN";
        StorefrontIT.logIn(page, address);
        page.setViewportSize(1280, height);
        page.navigate(address + path);
        assertThat(page.locator("main h1")).isVisible();
    }

    private static void save(Page page, String name) {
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
        "FORTIFIED, Fortified"
    })
    void bottle(String type, String name, Page page) throws IOException {
        var wine = shop.wines.get(FakeShop.ALMAVIVA);
        var names =
                Map.of(
                        "country",
                        "",
                        "region",
                        "",
                        "grapes",
                        List.of(),
                        "pairings",
                        List.of(),
                        "critics",
                        List.of());
        wine.put("localized", Map.of("en", names, "ko", names));
        List.of("producer", "country", "region").forEach(field -> wine.put(field, ""));
        wine.put("vintage", null);
        wine.putAll(Map.of("type", type, "name", name));
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);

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
