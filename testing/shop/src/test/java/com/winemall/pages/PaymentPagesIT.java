package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Paying with the providers' scripts, and what customers and staff read when money does not go its
/// usual way. The scripts are stand-ins that refuse what the providers' documentation says they
/// refuse; `SourcesTest` checks the calls against the providers' types.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class PaymentPagesIT {

    private static final String STRIPE = "https://js.stripe.com/**";
    private static final String PORTONE = "https://cdn.portone.io/**";
    private static final String FAILED = "The provider's form did not work";

    /// Stripe.js of the release Endive.
    private static final String STRIPE_JS =
"""
window.Stripe = () => ({
  elements(options) {
    if (options.paymentMethodTypes || options.amount !== 45000000) throw new Error("refused");
    const on = {};
    const element = {
      on: (event, listener) => ((on[event] = listener), element),
      mount: (into) => { into.textContent = "Card number"; on.ready(); },
    };
    const create = (_, { business }) => {
      if (business.name !== 'Test "Cellar"') throw new Error("another name");
      return element;
    };
    return { create, submit: async () => ({}) };
  },
  createPaymentMethod: async () => ({ paymentMethod: { id: "tok_ok" } }),
});
""";

    /// Demands what any of the Korean companies demands, as docs/payments.md lists it, and charges
    /// by itself.
    private static final String PORTONE_JS =
"""
window.PortOne = {
  async requestPayment({ paymentId, orderName, customer, easyPay, redirectUrl }) {
    const isAccepted = /^[A-Za-z0-9]{6,32}$/.test(paymentId)
      && /^Test Cellar [0-9A-F]{8}$/.test(orderName)
      && /^[A-Za-z0-9]{1,20}$/.test(customer.customerId)
      && customer.fullName && customer.email && customer.phoneNumber === "01012345678"
      && easyPay.cashReceiptType === "PERSONAL" && easyPay.customerIdentifier === "01012345678";
    if (!isAccepted) return { code: "BadRequest", message: "refused" };
    location.assign(`${redirectUrl}?paymentId=${paymentId}`);
  },
  async requestIdentityVerification({ bypass, redirectUrl, identityVerificationId }) {
    if (bypass?.inicisUnified?.flgFixedUser !== "N") return { code: "BadRequest" };
    location.assign(`${redirectUrl}?${new URLSearchParams({ identityVerificationId })}`);
  },
};
""";

    private final FakeShop shop;
    private final String address;

    PaymentPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @AfterEach
    void no_page_asked_for_more_than_its_reader_may_do() {
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void however_stripes_script_fails_the_customer_reads_it_and_pays_in_the_end(Page page) {
        shop.window =
                Map.of(
                        "provider",
                        "STRIPE",
                        "publishableKey",
                        "pk_1",
                        "currency",
                        "isk",
                        "amount",
                        "45000000");
        StorefrontIT.logIn(page, address);
        page.route(STRIPE, Route::abort);
        page.navigate(address + "/pay/" + FakeShop.UNPAID);
        assertThat(page.getByText(FAILED)).isVisible();

        var failures =
                List.of(
                        "window.Stripe = () => { throw new Error('no such key'); };",
                        STRIPE_JS.replace("on.ready()", "on.loaderror({})"));
        for (var script : failures) {
            serve(page, STRIPE, script);
            page.reload();
            assertThat(page.getByText(FAILED)).isVisible();
        }
        page.evaluate("() => {" + STRIPE_JS + "}");
        button(page, "Try again").click();

        assertThat(page.getByText("Card number")).isVisible();
        button(page, "Pay 450,000 won").click();
        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    @Test
    void a_total_that_rises_while_stripes_form_is_open_is_shown_before_it_is_paid(Page page) {
        shop.window = Map.of("provider", "STRIPE", "amount", "45000000");
        StorefrontIT.logIn(page, address);
        serve(page, STRIPE, STRIPE_JS);
        page.navigate(address + "/pay/" + FakeShop.UNPAID);
        assertThat(button(page, "Pay 450,000 won")).isVisible();

        shop.orders.get(FakeShop.UNPAID).put("total", 453_000);
        button(page, "Pay 450,000 won").click();

        assertThat(page.getByText("The total has risen")).isVisible();
        assertThat(shop.orders.get(FakeShop.UNPAID)).containsEntry("status", "NOTPAYED");
        page.getByLabel("old enough to buy alcohol").check();
        button(page, "Pay 453,000 won").click();
        page.waitForURL(Pattern.compile("/pay/"));
        button(page, "Pay 453,000 won").click();
        assertThat(page.getByText("You paid 453,000 won.")).isVisible();
    }

    @Test
    void portones_window_gets_what_each_company_demands(Page page) {
        shop.window =
                Map.of(
                        "provider",
                        "PORTONE",
                        "paymentId",
                        "order1",
                        "payMethod",
                        "EASY_PAY",
                        "cashReceiptType",
                        "PERSONAL");
        StorefrontIT.logIn(page, address);
        serve(page, PORTONE, PORTONE_JS);
        page.navigate(address + "/pay/" + FakeShop.UNPAID);

        page.getByLabel("Mobile number").fill("010-0000-0000");
        button(page, "Pay 450,000 won").click();
        assertThat(page.getByText("The payment was not completed. refused")).isVisible();
        page.getByLabel("Mobile number").fill("+82 10-1234-5678");
        button(page, "Pay 450,000 won").click();

        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    @Test
    void a_member_whose_certificate_has_no_ci_reads_what_helps(Page page) {
        StorefrontIT.logIn(page, address);
        serve(page, PORTONE, PORTONE_JS);
        shop.agency = Map.of("provider", "PORTONE", "identityVerificationId", "verified-1");
        page.route(
                "**/identification",
                route -> {
                    if (route.request().method().equals("POST")) {
                        refuse(route, 422, "IDENTIFICATION_INCOMPLETE");
                    } else {
                        route.resume();
                    }
                });

        page.navigate(address + "/adult-check?then=/coupons");
        assertThat(page.getByText("Choose another one")).isVisible();
        page.unroute("**/identification");
        page.locator("main button").click();

        page.waitForURL(address + "/coupons");
    }

    @Test
    void a_customer_who_returns_sends_only_the_payment_until_asking_for_all_steps(Page page) {
        StorefrontIT.logIn(page, address);
        var order = address + "/api/orders/" + FakeShop.UNPAID;
        List<String> sent = new ArrayList<>();
        page.onRequest(request -> sent.add(request.url()));

        page.navigate(address + "/orders/" + FakeShop.UNPAID + "?paymentKey=tok_ok");

        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
        assertThat(sent).filteredOn(it -> it.startsWith(order)).containsExactly(order + "/payment");
        button(page, "Show all steps").click();
        assertThat(page.locator(".timeline"))
                .containsText(Pattern.compile("Pay 450,000.*You paid 450,000"));
    }

    @Test
    void where_no_agency_checks_the_age_the_buyer_confirms_it_before_paying(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/orders/" + FakeShop.UNPAID);
        var age = page.getByLabel("old enough to buy alcohol");

        button(page, "Pay 450,000 won").click();
        assertThat(age).isFocused();
        age.check();
        var sent =
                page.waitForRequest("**/payment-sessions", button(page, "Pay 450,000 won")::click);

        assertThat(sent.postData()).contains("\"confirmedAge\":19");
    }

    @Test
    void the_way_to_a_busy_provider_is_tried_again(Page page) {
        StorefrontIT.logIn(page, address);
        page.route(
                "**/payment-sessions",
                route -> refuse(route, 503, "PAYMENT_UNAVAILABLE"),
                new Page.RouteOptions().setTimes(1));
        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        page.getByLabel("old enough to buy alcohol").check();
        var repeated =
                page.waitForResponse(
                        it -> it.url().endsWith("/payment-sessions") && it.status() != 503,
                        () -> page.getByText(Pattern.compile("^Pay [0-9,]+ won$")).click());

        assertThat(repeated.status()).isEqualTo(201);
    }

    @ParameterizedTest
    @CsvSource({
        "402, PAYMENT_DECLINED, we will refund you",
        "503, PAYMENT_UNAVAILABLE, You will not be charged twice"
    })
    void only_the_provider_can_say_that_no_money_has_moved(
            int status, String code, String words, Page page) {
        StorefrontIT.logIn(page, address);
        page.route("**/payment", route -> refuse(route, status, code));

        page.navigate(address + "/orders/" + FakeShop.UNPAID + "?paymentKey=pay_1");

        assertThat(page.getByText(words)).isVisible();
        assertThat(page.getByText("not been charged")).isHidden();
    }

    /// Chromium itself would show forint without decimals.
    @Test
    void a_shop_in_hungary_that_is_tried_out_says_so_and_shows_the_servers_decimals(Page page) {
        StorefrontIT.logIn(page, address);
        // Chromium lets a document that was replaced open no connection to this machine.
        page.routeWebSocket("**/live", _ -> {});
        var order = address + "/orders/" + FakeShop.UNPAID;
        page.route(
                order,
                route -> {
                    var document = route.fetch();
                    var body =
                            document.text()
                                    .replace(
                                            "KRW&quot;,&quot;currencyDigits&quot;:0,&quot;trial&quot;:false",
                                            "HUF&quot;,&quot;currencyDigits&quot;:2,&quot;trial&quot;:true");
                    route.fulfill(new Route.FulfillOptions().setResponse(document).setBody(body));
                });

        page.navigate(order);

        assertThat(button(page, "Pay HUF 4,500.00")).isVisible();
        assertThat(page.getByText("This shop is in trial mode")).isVisible();
    }

    @Test
    void a_refund_that_is_pending_is_on_its_way(Page page) {
        StorefrontIT.logIn(page, address);
        page.route(
                "**/refunds?all=true",
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("application/json")
                                        .setBody(
"""
[{"id": "1", "amount": 450000, "status": "PENDING", "state": "ACCEPTED", "lines": []}]
""")));

        page.navigate(address + "/orders/CANCELLED");

        assertThat(page.getByText("Your refund of 450,000 won is on its way.")).isVisible();
    }

    @Test
    void staff_find_a_dispute_with_its_evidence_and_settle_a_refund(Page page) {
        shop.role = "SUPPORT";
        var at = "2099-01-05T03:00:00Z";
        shop.orders.get("SHIPPING").put("customerId", "018f0000-0000-7000-8000-0000000000aa");
        shop.orders.get("PREPARING").put("hold", "DISPUTE");
        shop.console
                .list("/api/payments/disputes")
                .add(
                        Map.of(
                                "id",
                                "dp_1",
                                "orderId",
                                "SHIPPING",
                                "status",
                                "OPEN",
                                "amount",
                                450_000,
                                "reason",
                                "product_not_received",
                                "respondBy",
                                at,
                                "openedAt",
                                at));
        shop.console
                .list("/api/payments/refunds")
                .add(
                        new HashMap<>(
                                Map.of(
                                        "id",
                                        "CANCELLED",
                                        "orderId",
                                        "CANCELLED",
                                        "state",
                                        "FAILED",
                                        "amount",
                                        450_000,
                                        "attempt",
                                        1,
                                        "requestedAt",
                                        at,
                                        "since",
                                        at)));
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console");

        page.getByText("1 payment disputed, 1 refund failed").click();
        button(page, "Refunded by another method").first().click();
        page.getByLabel("How it was paid").fill("Bank transfer");
        page.keyboard().press("Enter");
        assertThat(
                        page.getByText(
                                "refunded by another method",
                                new Page.GetByTextOptions().setExact(true)))
                .isVisible();
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/payments/refunds/CANCELLED/settlement {settlement=Bank transfer}");

        page.locator("a[href$='/orders/SHIPPING']").click();
        assertThat(page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Dispute")))
                .containsText(
                        Pattern.compile(
                                "did not arrive.*5 January, 12:00.*Almaviva.*Tracking number.*identified as an adult"));
        page.navigate(address + "/console/packing");
        assertThat(page.getByText("Disputed: do not send")).isVisible();
    }

    private static void serve(Page page, String url, String script) {
        page.route(
                url,
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("text/javascript")
                                        .setBody(script)));
    }

    private static void refuse(Route route, int status, String code) {
        route.fulfill(
                new Route.FulfillOptions()
                        .setStatus(status)
                        .setContentType("application/problem+json")
                        .setBody("{\"status\":%d,\"code\":\"%s\"}".formatted(status, code)));
    }
}
