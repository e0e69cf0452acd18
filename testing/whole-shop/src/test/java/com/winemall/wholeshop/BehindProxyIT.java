package com.winemall.wholeshop;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.wholeshop.BuyingIT.assertHeading;
import static com.winemall.wholeshop.BuyingIT.click;
import static com.winemall.wholeshop.BuyingIT.pathInEmail;
import static com.winemall.wholeshop.MallExtension.SHOP_URL;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.winemall.browser.Chromium;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The shop behind a proxy with HTTPS on port 8443. The gateway knows `winemall.shop.url` only, and
/// does not trust the proxy's headers.
@Tag(MallExtension.ONE_PROCESS)
@ExtendWith(Chromium.class)
class BehindProxyIT {

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @TempDir private Path directory;

    @Test
    void a_customer_buys_through_nginx(Page page) throws IOException {
        try (var _ = ReverseProxy.nginx(directory)) {
            buy(page);
        }
    }

    @Tag("nightly")
    @Test
    void a_customer_buys_through_caddy(Page page) throws IOException {
        try (var _ = ReverseProxy.caddy(directory)) {
            buy(page);
        }
    }

    @Tag("nightly")
    @Test
    void a_customer_buys_through_haproxy(Page page) throws IOException {
        try (var _ = ReverseProxy.haproxy(directory)) {
            buy(page);
        }
    }

    @Test
    void at_another_address_the_rejection_and_the_log_say_what_to_set(Page page)
            throws IOException {
        try (var _ = ReverseProxy.nginx(directory)) {
            page.navigate("https://other.localhost:8443/login");

            var login =
                    page.evaluate("fetch('/api/session', {method: 'POST'}).then(it => it.text())");

            assertThat(login.toString())
                    .contains(
                            "\"status\":403",
                            "Pages of https://other.localhost:8443 may not send this request to"
                                    + " http://other.localhost.",
                            "set winemall.shop.url");
            assertThat(MALL.home().log("gateway"))
                    .content()
                    .contains("set winemall.shop.url", "winemall.limits.trusted-proxies");
        }
    }

    private static void buy(Page page) {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var sale = offers.release("Proxy", offers.wine("Proxy", 3), 3, Map.of("price", 52_000));
        var email = "kim-" + UUID.randomUUID() + "@example.com";
        var isLive = new AtomicBoolean();
        page.onWebSocket(socket -> socket.onFrameReceived(_ -> isLive.set(true)));

        var join = page.navigate(SHOP_URL + "/join");
        page.getByLabel("Name").fill("Kim");
        page.getByLabel("Email address").fill(email);
        page.getByLabel("Password").fill("a long enough password");
        click(page, "Create an account");
        page.waitForURL(SHOP_URL + "/");
        page.navigate(SHOP_URL + pathInEmail(email, "/confirm\\?token=[\\w.-]+"));
        click(page, "Confirm");
        assertThat(page.getByText("Your email address is confirmed.")).isVisible();
        page.navigate(SHOP_URL + "/sales/" + sale);
        click(page, "Order one bottle");
        page.getByLabel("old enough to buy alcohol").check();
        click(page, "Pay 52,000 won");
        page.waitForURL(Ports.STANDARD.page(Port.PAYMENTS) + "/**");
        click(page, "Pay");

        assertHeading(page, "Thank you! Your order is confirmed");
        assertThat(page.url()).startsWith(SHOP_URL + pathInEmail(email, "/orders/[\\w-]+"));
        page.waitForCondition(isLive::get);
        assertThat(join.headers()).containsKey("strict-transport-security");
        assertThat(page.context().cookies())
                .allMatch(cookie -> cookie.secure)
                .extracting(cookie -> cookie.name)
                .contains("__Host-access");
    }
}
