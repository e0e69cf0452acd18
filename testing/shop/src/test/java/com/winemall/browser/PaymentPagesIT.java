package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.winemall.shop.Order;
import com.winemall.shop.Shopper;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Paying with the providers' scripts, and what customers and staff read when money does not go its
/// usual way. The scripts are stand-ins that reject what the providers' documentation says they
/// reject; `SourcesTest` checks the calls against the providers' types.
@Tag("slow")
class PaymentPagesIT extends ShoppingTest {

    private static final String STRIPE = "https://js.stripe.com/**";
    private static final String PORTONE = "https://cdn.portone.io/**";
    private static final String FAILED = "The form could not be loaded";

    /// Stripe.js of the release Endive.
    private static final String STRIPE_JS =
"""
window.Stripe = (_, { locale }) => ({
  elements(options) {
    if (locale !== document.documentElement.lang) throw new Error("another language");
    if (options.paymentMethodTypes || options.amount !== 45000000) throw new Error("refused");
    const on = {};
    const element = {
      on: (event, listener) => ((on[event] = listener), element),
      mount: (into) => { into.textContent = "Card number"; on.ready(); },
    };
    const create = (_, { business }) => {
      if (business.name !== "WineMall (local)") throw new Error("another name");
      return element;
    };
    return { create, submit: async () => ({}) };
  },
  createConfirmationToken: async () => ({ confirmationToken: { id: "tok_ok" } }),
});
""";

    /// Demands what any of the Korean companies demands, as docs/operations/payments.md lists it,
    /// and charges by itself.
    private static final String PORTONE_JS =
"""
window.PortOne = {
  async requestPayment({ paymentId, orderName, customer, easyPay, redirectUrl }) {
    const isAccepted = /^[A-Za-z0-9]{6,32}$/.test(paymentId)
      && /^WineMall local [0-9A-F]{8}$/.test(orderName)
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

    @Test
    void however_stripes_script_fails_the_customer_reads_it_and_pays_in_the_end() {
        payOnTheShopsPage(
                Map.of(
                        "provider",
                        "STRIPE",
                        "publishableKey",
                        "pk_1",
                        "currency",
                        "isk",
                        "amount",
                        "45000000"));
        var order = unpaidOrder(logIn());
        page.route(STRIPE, Route::abort);
        open("/pay/" + order.id());
        assertThat(page.getByText(FAILED)).isVisible();

        var failures =
                List.of(
                        "window.Stripe = () => { throw new Error('no such key'); };",
                        STRIPE_JS.replace("on.ready()", "on.loaderror({})"));
        for (var script : failures) {
            serveScript(STRIPE, script);
            page.reload();
            assertThat(page.getByText(FAILED)).isVisible();
        }
        page.evaluate("() => {" + STRIPE_JS + "}");
        button("Try again").click();

        assertThat(page.getByText("Card number")).isVisible();
        button("Pay 450,000 won").click();
        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    @Test
    void a_total_that_rises_while_stripes_form_is_open_is_shown_before_it_is_paid() {
        payOnTheShopsPage(Map.of("provider", "STRIPE", "amount", "45000000"));
        merchant.changeSettings("delivery", delivery -> delivery.put("cost", 3_000));
        var order = unpaidOrder(logIn(), Map.of("fulfilment", PICKUP));
        serveScript(STRIPE, STRIPE_JS);
        open("/pay/" + order.id());
        assertThat(button("Pay 450,000 won")).isVisible();

        order.customer()
                .login()
                .put(order.path() + "/fulfilment", deliveryTo("Kim", "010-1234-5678", "1 Home-ro"))
                .expect(200);
        button("Pay 450,000 won").click();

        assertThat(page.getByText("The total has increased")).isVisible();
        assertThat(order.status()).isEqualTo("NOTPAYED");
        page.getByLabel("old enough to buy alcohol").check();
        button("Pay 453,000 won").click();
        page.waitForURL(Pattern.compile("/pay/"));
        button("Pay 453,000 won").click();
        assertThat(page.getByText("You paid 453,000 won.")).isVisible();
    }

    @Test
    void portones_window_gets_what_each_company_demands() {
        payOnTheShopsPage(
                Map.of(
                        "provider",
                        "PORTONE",
                        "paymentId",
                        "order1",
                        "payMethod",
                        "EASY_PAY",
                        "cashReceiptType",
                        "PERSONAL"));
        var order = unpaidOrder(logIn());
        serveScript(PORTONE, PORTONE_JS);
        // The simulator knows no payment ids, only its test cards.
        page.route(
                "**/payment",
                route ->
                        route.resume(
                                new Route.ResumeOptions()
                                        .setPostData(
                                                route.request()
                                                        .postData()
                                                        .replace("order1", "tok_ok"))));
        open("/pay/" + order.id());

        page.getByLabel("Mobile number").fill("010-0000-0000");
        button("Pay 450,000 won").click();
        assertThat(page.getByText("The payment was not completed. refused")).isVisible();
        assertThat(page.getByRole(AriaRole.TIMER)).containsText("04:");
        // The window was opened in time, so the payment counts after the deadline.
        shop.advanceClockTo(order.paymentDueAt());
        page.reload();
        assertThat(page.getByText("Your payment was in progress")).isVisible();
        page.getByLabel("Mobile number").fill("+82 10-1234-5678");
        button("Pay 450,000 won").click();

        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    @Test
    void back_from_3d_secure_leads_to_the_order_and_another_payment() {
        payOnTheShopsPage(Map.of("provider", "STRIPE", "amount", "45000000"));
        serveScript(STRIPE, STRIPE_JS);
        var bank = "https://bank.example/challenge";
        page.route(
                bank,
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("text/html")
                                        .setBody("<h1>Your bank</h1>")));
        var challenge = json(Map.of("status", 402, "code", "PAYMENT_ACTION_REQUIRED", "url", bank));
        page.route(
                "**/payment",
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setStatus(402)
                                        .setContentType("application/problem+json")
                                        .setBody(challenge.toString())),
                new Page.RouteOptions().setTimes(1));
        var order = unpaidOrder(logIn());
        open(order);
        payWithStripe();
        assertThat(heading("Your bank")).isVisible();

        page.goBack();

        assertThat(page).hasURL(address + pageOf(order));
        payWithStripe();
        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
    }

    private void payWithStripe() {
        assertThat(button("Pay 450,000 won")).isVisible();
        page.getByLabel("old enough to buy alcohol").all().forEach(Locator::check);
        button("Pay 450,000 won").click();
        assertThat(page.getByText("Card number")).isVisible();
        button("Pay 450,000 won").click();
    }

    @Test
    void portones_reason_is_shown_after_its_redirect_but_not_from_a_link() {
        var path =
                preparePortOne(
                        "location.assign(`${request.redirectUrl}?code=FAILED&message=Over+limit`)");
        var notice = page.locator(".notice.danger");

        open(path + "?code=FAILED&message=Call+us");
        assertThat(notice).hasText("The payment was not completed.");

        payWithPortOne();
        assertThat(notice).hasText("The payment was not completed. Over limit");
    }

    @Test
    void a_payment_page_that_is_restored_after_portones_window_can_pay_again() {
        open(preparePortOne("new Promise(() => document.body.append('PortOne is open'))"));
        payWithPortOne();
        assertThat(page.getByText("PortOne is open")).isVisible();
        assertThat(button("Pay 450,000 won")).isDisabled();

        // Playwright turns the back/forward cache off.
        page.evaluate("dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }))");

        assertThat(button("Pay 450,000 won")).isEnabled();
    }

    /// Returns the payment page of a new order.
    ///
    /// @param window a JavaScript expression that handles PortOne's `request`
    private String preparePortOne(String window) {
        payOnTheShopsPage(Map.of("provider", "PORTONE"));
        serveScript(PORTONE, "window.PortOne = { requestPayment: request => " + window + " };");
        return "/pay/" + unpaidOrder(logIn()).id();
    }

    private void payWithPortOne() {
        page.getByLabel("Mobile number").fill("010-1234-5678");
        button("Pay 450,000 won").click();
    }

    @Test
    void a_user_whose_certificate_has_no_ci_reads_what_helps() {
        // The new access token after the check needs a refresh token.
        logInWithForm(shop.newShopper().login());
        serveScript(PORTONE, PORTONE_JS);
        var agency = Map.of("provider", "PORTONE", "identityVerificationId", "tok_adult");
        var attempts = new AtomicInteger();
        page.route(
                "**/identification",
                route -> {
                    if (route.request().method().equals("GET")) {
                        respond(route, Map.of("parameters", agency));
                    } else if (attempts.incrementAndGet() == 1) {
                        reject(route, 422, "IDENTIFICATION_INCOMPLETE");
                    } else {
                        route.resume();
                    }
                });

        open("/adult-check?then=/coupons");
        assertThat(page.getByText("Choose another one")).isVisible();

        page.locator("main button").click();

        page.waitForURL(address + "/coupons");
    }

    @Test
    void a_customer_who_returns_sends_only_the_payment_until_asking_for_all_steps() {
        var order = unpaidOrder(logIn());
        var api = address + order.path();
        List<String> sent = new ArrayList<>();
        page.onRequest(request -> sent.add(request.url()));

        open(pageOf(order) + "?paymentKey=tok_ok");

        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
        assertThat(sent).filteredOn(it -> it.startsWith(api)).containsExactly(api + "/payment");
        button("Show all steps").click();
        assertThat(page.locator(".timeline"))
                .containsText(Pattern.compile("ready for payment.*You paid 450,000"));
    }

    @Test
    void where_no_agency_checks_the_age_the_buyer_confirms_it_before_paying() {
        var order = unpaidOrder(logIn());
        open(order);
        var age = page.getByLabel("old enough to buy alcohol");

        button("Pay 450,000 won").click();
        assertThat(age).isFocused();
        age.check();
        var sent = page.waitForRequest("**/payment-sessions", button("Pay 450,000 won")::click);

        assertThat(sent.postData()).contains("\"confirmedAge\":19");
    }

    @Test
    void the_redirect_to_a_busy_provider_is_retried() {
        var order = unpaidOrder(logIn());
        page.route(
                "**/payment-sessions",
                route -> reject(route, 503, "PAYMENT_UNAVAILABLE"),
                new Page.RouteOptions().setTimes(1));
        open(order);

        page.getByLabel("old enough to buy alcohol").check();
        var retried =
                page.waitForResponse(
                        it -> it.url().endsWith("/payment-sessions") && it.status() != 503,
                        () -> page.getByText(Pattern.compile("^Pay [0-9,]+ won$")).click());

        assertThat(retried.status()).isEqualTo(201);
    }

    @ParameterizedTest
    @CsvSource({
        "402, PAYMENT_DECLINED, we will refund you",
        "503, PAYMENT_UNAVAILABLE, You will not be charged twice"
    })
    void only_the_provider_can_say_that_no_money_has_moved(int status, String code, String words) {
        var order = unpaidOrder(logIn());
        page.route("**/payment", route -> reject(route, status, code));

        open(pageOf(order) + "?paymentKey=pay_1");

        assertThat(page.getByText(words)).isVisible();
        assertThat(page.getByText("not been charged")).isHidden();
    }

    /// Chromium itself would show forint without decimals.
    @Test
    void a_shop_in_hungary_that_is_tried_out_says_so_and_shows_the_servers_decimals() {
        var order = unpaidOrder(logIn());
        changeDocument(
                pageOf(order),
                document ->
                        inCurrency("HUF", document)
                                .replace("trial&quot;:false", "trial&quot;:true"));

        open(order);

        assertThat(button("Pay HUF 4,500.00")).isVisible();
        assertThat(page.getByText("This shop is in trial mode")).isVisible();
    }

    @Test
    void a_refund_that_is_pending_is_shown_as_in_progress() {
        var order = paidAndCancelled(logIn(), "tok_refund_pending");
        merchant.afterTest(() -> reportAsBank(order, "last-refund", "SUCCEEDED"));
        eventually().until(() -> refundStatesOf(order).contains("ACCEPTED"));

        open(order);

        assertThat(page.getByText("Your refund of 450,000 won is on its way.")).isVisible();
    }

    @Test
    void staff_find_a_dispute_with_its_evidence_and_settle_a_refund() {
        var customer = shop.newShopper();
        var cancelled = paidAndCancelled(customer, "tok_refund_rejected");
        // The shop gives up after three attempts, which are up to an hour apart.
        eventually()
                .until(() -> {
                    shop.advanceClock(Duration.ofMinutes(30));
                    return refundStatesOf(cancelled).contains("FAILED");
                });
        var delivery = Map.of("fulfilment", deliveryTo("Kim", "010-1234-5678", "1 Home-ro"));
        var shipped = dispute(ship(unpaidOrder(customer, delivery).pay()));
        var unsent = dispute(unpaidOrder(customer, delivery).pay());

        openAs("SUPPORT", "/console");

        page.getByText(Pattern.compile("\\d+ payments disputed, \\d+ refunds? failed")).click();
        row(numberOf(cancelled)).getByText("Refunded by another method").first().click();
        page.locator("dialog[open]").getByLabel("Refund method").fill("Bank transfer");
        page.keyboard().press("Enter");
        assertThat(
                        page.getByText(
                                "refunded by another method",
                                new Page.GetByTextOptions().setExact(true)))
                .isVisible();
        assertThat(
                        merchant.read(cancelled.path() + "/refunds?all=true")
                                .findValuesAsString("settlement"))
                .containsExactly("Bank transfer");

        page.locator("a[href$='" + pageOf(shipped) + "']").click();
        var respondBy = Instant.parse(disputesOf(shipped).at("/0/respondBy").asString());
        var deadline =
                DateTimeFormatter.ofPattern("d MMMM, HH:mm", Locale.UK)
                        .format(respondBy.atZone(ZoneId.of("Asia/Seoul")));
        assertThat(byRole(AriaRole.REGION, "Dispute"))
                .containsText(
                        Pattern.compile(
                                "did not arrive.*"
                                        + deadline
                                        + ".*Cuvée.*Tracking number.*verified as an adult"));
        var refundButton = Console.moreActions(page).getByText(Pattern.compile("^Refund$"));
        assertThat(refundButton).hasCount(0);

        showDisputesAsInquiries();
        page.route(
                Pattern.compile(shipped.path() + "$"),
                route ->
                        changeResponse(
                                route,
                                order ->
                                        order.withObject("/actions")
                                                .putObject("refund")
                                                .put("allowed", true)));
        page.reload();
        assertThat(byRole(AriaRole.REGION, "Dispute")).containsText("refund the disputed amount");
        assertThat(refundButton).hasCount(1);
        saveScreenshot("inquiry");
        open("/console/packing?q=" + unsent.id());
        assertThat(page.getByText("Disputed: do not ship")).isVisible();
    }

    /// @param card a test card of the payment simulator, which decides what becomes of the refund
    private Order paidAndCancelled(Shopper customer, String card) {
        var order = unpaidOrder(customer);
        order.tryToPay(card).expect(200, 202);
        order.awaitStatus("PREPARING").cancel();
        return order.awaitStatus("CANCELLED");
    }

    private List<String> refundStatesOf(Order order) {
        return merchant.read(order.path() + "/refunds?all=true").findValuesAsString("state");
    }

    /// Lets the customer's bank dispute a payment until the test ends.
    private Order dispute(Order order) {
        reportAsBank(order, "dispute", "OPEN");
        merchant.afterTest(() -> {
            reportAsBank(order, "dispute", "CLOSED");
            eventually()
                    .until(() -> !disputesOf(order).findValuesAsString("status").contains("OPEN"));
        });
        eventually().until(() -> !disputesOf(order).isEmpty());
        return order;
    }

    /// The simulator has no inquiries.
    private void showDisputesAsInquiries() {
        page.route(
                Pattern.compile("/api/payments/disputes\\?orderId="),
                route -> {
                    var response = route.fetch();
                    var body =
                            response.text().replace("\"refundable\":false", "\"refundable\":true");
                    route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(body));
                });
    }

    private JsonNode disputesOf(Order order) {
        return merchant.read("/api/payments/disputes?orderId=" + order.id()).get("content");
    }

    private void reportAsBank(Order order, String subject, String status) {
        shop.simulator("payments")
                .put(
                        "/payment-intents/" + order.id() + "/" + subject,
                        null,
                        Map.of("status", status))
                .expect(200);
    }
}
