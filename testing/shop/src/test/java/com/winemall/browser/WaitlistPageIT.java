package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext.ClearCookiesOptions;
import com.microsoft.playwright.options.Cookie;
import com.winemall.gateway.overload.AdmissionJob;
import com.winemall.gateway.overload.AdmissionQueue;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The small page for a customer who leaves the waiting room after the release has sold out.
@Tag("slow")
class WaitlistPageIT extends ShoppingTest {

    private final List<String> requests = new ArrayList<>();

    @Test
    void a_late_customer_joins_the_waitlist_without_the_storefront() {
        var release = soldOut(2);
        var customer = arriveLate(release);
        assertThat(heading("This release is sold out")).isVisible();
        saveScreenshot("waitlist-page");

        button("2").click();

        assertThat(heading("You are number 1 on the waitlist")).isFocused();
        saveScreenshot("waitlist-page-joined");
        assertThat(customer.entryIn(release).body().get("position").asInt()).isEqualTo(1);
        assertThat(requests)
                .containsExactly(
                        pageOf(release),
                        "/assets/waitlist.js",
                        "/api/session/refresh",
                        release.path() + "/entries");

        link("See the release").click();
        assertThat(page.getByText("You are number 1 on the waitlist.").first()).isVisible();
    }

    @Test
    void the_storefront_shows_the_position_if_the_response_is_lost() {
        var release = soldOut(1);
        arriveLate(release);
        loseNextResponse("**/entries");

        button("Join the waitlist").click();

        assertThat(page.getByText("You are number 1 on the waitlist.").first()).isVisible();
    }

    private Sale soldOut(int limit) {
        var terms = Map.of("hasWaitlist", true, "perCustomer", limit);
        var release = merchant.openSale(merchant.addWine(limit), limit, terms);
        shop.newShoppers(limit).forEach(winner -> winner.enter(release).expect(201));
        merchant.awaitStatus(release, "SOLD_OUT");
        return release;
    }

    /// Opens the release with an expired access token, and through the waiting room.
    private Shopper arriveLate(Sale release) {
        var customer = shop.newShopper();
        logInWithForm(customer.login());
        // The gateway knows the state of a release from its open pages.
        open(release);
        assertThat(page.getByText("Join the waitlist in 1st place")).isVisible();
        page.navigate("about:blank");
        page.context().clearCookies(new ClearCookiesOptions().setName("access"));
        page.context().addCookies(List.of(new Cookie("session", "1").setUrl(address)));
        page.onRequest(request ->
                requests.add(
                        request.url()
                                .substring(address.length())
                                .replaceFirst("-\\w+\\.js$", ".js")));

        var job = shop.caches().gateway().getBean(AdmissionJob.class);
        var queue = shop.caches().gateway().getBean(AdmissionQueue.class);
        job.stop();
        while (queue.tryAdmit()) {
            // Takes all tokens.
        }
        var admitted =
                CompletableFuture.runAsync(() -> eventually().until(() -> queue.held() > 0))
                        .whenComplete((_, _) -> job.start());
        page.navigate(address + pageOf(release));
        admitted.join();
        // A restart ends the room's cool-down, in which the next test would get a pass.
        job.stop();
        queue.advance(Duration.ofMinutes(1), 1_000);
        job.start();
        return customer;
    }
}
