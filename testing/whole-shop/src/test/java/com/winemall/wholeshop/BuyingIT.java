package com.winemall.wholeshop;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.wholeshop.MallExtension.eventually;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.winemall.browser.Chromium;
import com.winemall.local.client.Administrator;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A customer buys a bottle in a browser, from signing up to the link in the last email.
@Tag(MallExtension.ONE_PROCESS)
@ExtendWith(Chromium.class)
class BuyingIT {

    private static final String SHOP = "http://localhost:8080";
    private static final String PASSWORD = "a long enough password";

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final String address = "kim-" + UUID.randomUUID() + "@example.com";

    @Test
    void a_new_customer_wins_a_bottle_in_a_sale_and_pays(Page page) {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var sale = offers.release("Walk", offers.wine("Walk", 3), 3, Map.of("price", 52_000));

        page.navigate(SHOP + "/join");
        page.getByLabel("Name").fill("Kim");
        page.getByLabel("Email address").fill(address);
        page.getByLabel("Password").fill(PASSWORD);
        click(page, "Create an account");
        page.waitForURL(SHOP + "/");
        page.navigate(SHOP + pathInEmail(address, "/confirm\\?token=[\\w.-]+"));
        click(page, "Confirm");
        assertThat(page.getByText("Your email address is confirmed.")).isVisible();

        page.navigate(SHOP + "/sales/" + sale);
        click(page, "Order one bottle");
        assertHeading(page, "You came 1st. One bottle is reserved for you");
        page.getByLabel("old enough to buy alcohol").check();
        click(page, "Pay 52,000 won");
        page.waitForURL(Ports.STANDARD.page(Port.PAYMENTS) + "/**");
        click(page, "Pay");
        assertHeading(page, "Thank you! Your order is confirmed");
        assertThat(page.getByText("You paid 52,000 won.")).isVisible();

        page.navigate(SHOP + pathInEmail(address, "/orders/[\\w-]+"));
        assertHeading(page, "Thank you! Your order is confirmed");
        MALL.assertAuditHolds();
    }

    @Test
    @Tag("nightly")
    void an_administrator_kills_the_payment_provider_while_customers_buy(Page page) {
        page.navigate(SHOP + "/console");
        page.getByLabel("Email address").fill(Administrator.EMAIL);
        page.getByLabel("Password").fill(Administrator.PASSWORD);
        click(page, "Log in");
        assertThat(page.locator(".menu a[href='/console/system']")).isVisible();
        followBar(page, "Fault injection");
        assertThat(page.getByText(Pattern.compile("^Checked at "))).isVisible();

        click(page, "Take the payment provider down");
        assertThat(page.locator("#outage dd").nth(1)).hasText(Pattern.compile("[1-9]\\d*"));
        click(page, "Start: payment provider");
        assertThat(page.getByText("Order status: PREPARING")).isVisible();
        assertThat(
                        page.getByRole(
                                AriaRole.BUTTON,
                                new Page.GetByRoleOptions()
                                        .setName("Decline cards: payment provider")))
                .isVisible();

        click(page, "Start customers");
        assertThat(page.locator("#broken")).hasText("0");
        assertThat(page.locator("#purchases dd").first()).hasText(Pattern.compile("[1-9]\\d*"));
    }

    @Test
    @Tag("nightly")
    void a_newcomer_follows_the_bar_and_sees_a_stock_rollback_without_logging_in(Page page) {
        page.navigate(SHOP);
        followBar(page, "Mailbox");
        assertHeading(page, "Mailbox");
        followBar(page, "Fault injection");

        click(page, "Fail the coupon step");

        assertThat(page.locator(".saga-sequence")).containsText("StockReleased");
        assertThat(page.locator(".saga-sequence .compensation").first()).isVisible();
        var stock = page.locator("#stock dd");
        int before = Integer.parseInt(stock.first().innerText());
        assertThat(stock).hasText(new String[] {"" + before, "" + (before - 1), "" + before});
    }

    private static void followBar(Page page, String link) {
        page.getByLabel("Local mall").getByText(link).click();
    }

    static void click(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    static void assertHeading(Page page, String name) {
        assertThat(page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setName(name)))
                .isVisible();
    }

    /// The path of an emailed link to the shop.
    ///
    /// @param path a regular expression
    static String pathInEmail(String address, String path) {
        var mailbox = new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
        var link = Pattern.compile(Pattern.quote(MallExtension.SHOP_URL) + "(" + path + ")");
        return eventually()
                .until(
                        () ->
                                mailbox.to(address).stream()
                                        .flatMap(email -> link.matcher(email.text()).results())
                                        .map(found -> found.group(1))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
