package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.menu;
import static com.winemall.browser.Console.openAction;
import static com.winemall.browser.Console.tab;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AccessPagesIT extends ConsoleTest {

    @Test
    void the_console_asks_once_for_the_password_and_retries_the_change() {
        var name = unique("Books");
        logInAfresh();
        shop.advanceClock(Duration.ofMinutes(6));
        open("/console/integrations");
        var form = openAction(page, "Create API key");
        form.locator("[name=name]").fill(name);
        form.locator("[value=ACCOUNTING]").check();
        form.getByLabel("Valid until").fill(timeInput(atHour(30, 12)));
        var question = byRole(AriaRole.DIALOG, "Confirm your identity");

        button("Generate key").click();
        assertThat(question).isVisible();
        page.keyboard().press("Escape");
        assertThat(form.getByRole(AriaRole.ALERT)).containsText("Nothing was changed");
        button("Generate key").click();
        question.getByLabel("Current password").fill("not the password");
        button("Confirm and continue").click();
        assertThat(question.getByRole(AriaRole.ALERT)).containsText("incorrect");
        question.getByLabel("Current password").fill(merchant.login().password());
        button("Confirm and continue").click();

        assertThat(page.getByLabel("New key")).hasValue(Pattern.compile("^wmk_.+"));
        assertThat(row(name)).containsText(Pattern.compile("Accounting.*12:00"));
        form = openAction(page, "Create API key");
        form.locator("[name=name]").fill(name + "-2");
        form.locator("[value=CELLAR]").check();
        button("Generate key").click();
        assertThat(row(name + "-2")).containsText("No expiry");
    }

    @Test
    void accounting_reads_orders_and_payments_and_changes_no_withdrawal() {
        var customer = newCustomer("Lee Jun");
        var order = newWithdrawal(customer, merchant.addWine(1));
        var accountant = newStaff("ACCOUNTING");
        logIn(accountant);

        open("/console");
        assertThat(page.locator("h1")).hasText("Sales");
        assertThat(page.locator("main")).containsText("@");
        assertThat(page.locator(".menu a")).hasText(new String[] {"Orders", "Finances"});
        tab(page, "Payments").click();
        assertThat(page.locator("h1")).hasText("Payments");
        page.waitForDownload(page.locator("button[value=orders]")::click);
        menu(page, "Orders").click();
        link(numberOf(order)).click();

        assertThat(page.locator("main")).containsText(customer.login().email());
        assertThat(heading("Returns")).isVisible();
        assertThat(page.locator("main button")).hasCount(0);
        var withdrawal =
                accountant.get(order.path() + "/withdrawals").body().at("/withdrawals/0/id");
        accountant.delete("/api/withdrawals/" + withdrawal.asString()).expect(404);
    }

    @Test
    void a_user_ends_the_login_on_a_lost_phone() {
        var user = logIn().login();
        var iPhone =
                "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Safari/604.1";
        var credentials = Map.of("email", user.email(), "password", user.password());
        var phone =
                shop.gateway()
                        .post("/api/auth/login", null, credentials, Map.of("User-Agent", iPhone))
                        .expect(200)
                        .body()
                        .get("accessToken")
                        .asString();
        shop.gateway().get("/api/orders", phone).expect(200);
        open("/account");

        assertThat(page.locator("summary").getByText(user.email())).isVisible();
        page.getByText("Active sessions").click();
        page.getByLabel("Safari, iPhone").check();
        page.locator("details[open]").getByLabel("Current password").fill(user.password());
        button("End session").click();

        assertThat(page.getByLabel("Safari, iPhone")).hasCount(0);
        assertThat(shop.gateway().get("/api/orders", phone).status()).isEqualTo(401);
        user.get("/api/orders").expect(200);
    }
}
