package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/// A shop from its first start to its opening. The tests' shop has been open and has orders, so the
/// steps that only a new shop lacks are changed in the browser.
@Tag("slow")
class OpeningPagesIT extends ConsoleTest {

    private List<String> gapsOfNewShop = List.of("SELLER", "REGION", "TERMS", "TRIAL_ORDER");
    private Map<String, ?> trialOrder = Map.of();
    private boolean isKeyRejected = true;
    private boolean isWebhookReceived;
    private String invoicing = "UNDECIDED";

    @Test
    void visitors_wait_while_the_administrator_works_through_the_checklist() {
        var wine = merchant.addWine(1);
        hideTheShop();
        showTheStepsOfANewShop();

        open("/products/" + wine.id());
        assertThat(heading("Opening soon")).isVisible();
        logInWithForm(merchant.login());
        assertThat(page.getByText("Only staff can see the wines")).isVisible();

        open("/console");
        assertThat(step("Business details")).containsText("depends on your country");
        assertThat(step("Age verification")).hasCount(0);
        assertThat(step("Payments")).containsText("Stripe rejected the API key");
        assertThat(step("Invoices")).containsText("Invoices are standard in your country");
        assertThat(step("Add wines")).containsText("Done");
        assertThat(link("Place test order")).hasCount(0);
        assertThat(button("Open shop")).isDisabled();

        isKeyRejected = false;
        button("Retest payment provider").click();
        assertThat(send(button("Send test email")).ok()).isTrue();
        assertThat(step("Email")).containsText("was sent to " + merchant.login().email());
        assertThat(step("Payments")).containsText("none of its webhooks has arrived");
        saveScreenshot("checklist-without-webhook");

        isWebhookReceived = true;
        button("Retest payment provider").click();
        assertThat(step("Payments")).containsText("Done");

        gapsOfNewShop = List.of("SELLER", "TRIAL_ORDER");
        assertThat(step("Business details")).containsText("Still missing: phone number");
        assertThat(step("Country and currency")).containsText("Languages: Korean, English.");
        assertThat(step("Age verification")).isVisible();

        gapsOfNewShop = List.of("TRIAL_ORDER");
        invoicing = "OFF";
        page.reload();
        assertThat(step("Country and currency")).containsText("No VAT rate is set");
        link("Place test order").click();
        checkOut();
        assertThat(button("Order and pay")).isVisible();

        gapsOfNewShop = List.of();
        trialOrder = Map.of("id", UUID.randomUUID(), "status", "PREPARING", "paymentFailed", false);
        link("Back to checklist").click();
        assertThat(step("Test order")).containsText("cancel it");
        button("Open shop").click();
        assertThat(heading("Sales today")).isVisible();
        assertThat(page.getByText("has not opened yet")).hasCount(0);

        // From now on, the newest order is a customer's.
        open("/console/opening");
        assertThat(step("Test order")).containsText("no further test order is needed");
        assertThat(link("View order")).hasCount(0);
    }

    @Test
    void the_error_of_a_failed_test_email_is_folded_away() {
        var error = "ConnectException: Connection refused";
        alter(
                "/api/opening/email",
                test ->
                        ((ObjectNode) test)
                                .put("provider", "SMTP")
                                .putObject("last")
                                .put("status", "FAILED")
                                .put("lastError", error));

        openAsAdministrator("/console/opening");

        assertThat(step("Email")).containsText("The test email could not be sent. Check");
        assertThat(page.getByText(error)).isHidden();
        page.getByText("Technical details").click();
        assertThat(page.getByText(error)).isVisible();
    }

    @Test
    void the_account_of_the_first_administrator_takes_the_language_of_the_browser() {
        hideTheShop();

        // The request passes a route, whose handler runs only while the test waits in Playwright.
        page.waitForResponse(
                it -> it.request().method().equals("PATCH"), () -> signInWithKoreanAccount(true));

        assertThat(heading("Setup checklist")).isVisible();
        assertThat(sentChanges()).contains("/api/users/me {\"locale\":\"en\"}");
        assertThat(languageOfAccount()).isEqualTo("en");
    }

    @Test
    void
            the_administrator_of_a_shop_that_was_open_from_the_start_keeps_the_language_of_the_browser() {
        signInWithKoreanAccount(true);

        assertThat(heading("Sales today")).isVisible();
    }

    @Test
    void a_language_that_an_administrator_has_chosen_is_adopted() {
        signInWithKoreanAccount(false);

        assertThat(page.locator("html")).hasAttribute("lang", "ko");
    }

    /// The tests share the administrator, and a choice cannot be reverted. So the response says
    /// whether there was one.
    private void signInWithKoreanAccount(boolean isDefault) {
        assertThat(languageOfAccount()).isEqualTo("ko");
        alter("/api/users/me", it -> ((ObjectNode) it).put("localeIsDefault", isDefault));
        open("/console");
        page.getByLabel("Email address").fill(merchant.login().email());
        page.getByLabel("Password").fill(merchant.login().password());
        button("Log in").click();
    }

    private String languageOfAccount() {
        return merchant.read("/api/users/me").get("locale").asString();
    }

    private void showTheStepsOfANewShop() {
        alter(
                "/api/opening",
                response -> {
                    var checklist = (ObjectNode) response;
                    checklist.putPOJO("gaps", gapsOfNewShop);
                    checklist.put("invoicing", invoicing);
                    checklist.putPOJO("missingParticulars", List.of("phone"));
                    checklist.putPOJO("trialOrder", trialOrder.isEmpty() ? null : trialOrder);
                });
        alter(
                "/api/opening/payments",
                provider ->
                        ((ObjectNode) provider)
                                .put("provider", "STRIPE")
                                .put("state", isKeyRejected ? "KEY_REJECTED" : "WORKS")
                                .put("webhookReceived", isWebhookReceived));
    }

    private Locator step(String title) {
        return page.locator(".opening li:has(h2:text-is('" + title + "'))");
    }
}
