package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Forms whose write commits, but whose response does not reach the browser.
@Tag("slow")
class LostResponsesIT extends ConsoleTest {

    private static final String UNREACHABLE = "We could not reach the shop";

    @Test
    void a_saved_setting_is_not_mistaken_for_the_change_of_a_colleague() {
        merchant.changeSettings("delivery", _ -> {});
        loseNextResponse("/api/settings/delivery");
        openAsAdministrator("/console/settings/delivery");
        var delivery = byRole(AriaRole.REGION, "Delivery").first();
        delivery.getByLabel("Delivery cost").fill("4100");

        button(delivery, "Save").click();

        assertThat(delivery.getByText("Saved.")).isVisible();
        assertThat(delivery.getByRole(AriaRole.ALERT)).hasCount(0);
        assertThat(sentChanges()).hasSize(2);
    }

    @Test
    void a_new_password_is_saved_although_its_link_is_used() {
        var login = newCustomer("Kim").login();
        login.post("/api/auth/password-resets", Map.of("email", login.email())).expect(202);
        loseNextResponse("/api/auth/password-resets");
        page.navigate(shop.awaitLink(login.email(), "/reset"));
        page.locator("[name=password]").fill("a long secret of the cellar");
        var save = page.locator("main form button.primary");
        save.click();
        assertThat(page.getByText(UNREACHABLE)).isVisible();

        assertThat(send(save).status()).isEqualTo(200);

        assertThat(page.locator("[name=password]")).hasCount(0);
    }

    @Test
    void an_invitation_is_sent_once_so_that_its_link_works() {
        var invited = newCustomer("Lee");
        var email = invited.login().email();
        merchant.afterTest(() -> merchant.login().delete("/api/staff/" + invited.id()).expect(204));
        loseNextResponse("/api/staff");
        logInAfresh();
        open("/console/staff");
        button("Invite staff or change a role").click();
        dialog().getByLabel("Email address").fill(email);
        dialog().getByRole(AriaRole.RADIO).first().check();
        button("Assign role").click();
        assertThat(page.getByText(UNREACHABLE)).isVisible();
        var firstLink = Map.of("token", shop.awaitToken(email, "/staff-invitation"));

        assertThat(send(button("Assign role")).status()).isEqualTo(201);

        invited.login().post("/api/staff/acceptances", firstLink).expect(204);
    }

    private void loseNextResponse(String path) {
        page.route(
                matching(path),
                route -> {
                    assertThat(ShoppingTest.forward(route).ok()).isTrue();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
    }
}
