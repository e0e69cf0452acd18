package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// The reminder of a release, and announcements.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class AnnouncementPagesIT {

    private final FakeShop shop;
    private final String address;

    AnnouncementPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_customer_sets_a_reminder_and_the_page_shows_it_without_asking(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/events/before");

        button(page, "Remind me").click();
        assertThat(page.getByText("We will send one email to seoyeon@example.com")).isVisible();
        assertThat(link(page, "Add to calendar")).isVisible();
        assertThat(shop.announcements.reminders).containsExactly("before");

        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        page.reload();
        assertThat(button(page, "Reminder is set")).isVisible();
        assertThat(requests).noneMatch(url -> url.contains("reminder"));

        page.navigate(address + "/notices");
        button(page, "Cancel the reminder").click();
        assertThat(button(page, "Cancel the reminder")).hasCount(0);
        assertThat(shop.announcements.reminders).isEmpty();
    }

    @Test
    void the_merchant_writes_sees_tests_and_sends_an_announcement_of_a_release(Page page) {
        shop.role = "ADMIN";
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/events/before");
        assertThat(page.getByLabel("Link to the release")).hasValue(address + "/events/before");

        link(page, "Write an announcement").click();
        page.getByLabel("Subject in English").fill("The 2019 is here");
        page.getByLabel("Your words in English").fill("Sixty bottles.");
        button(page, "Next: see the email").click();
        assertThat(page.frameLocator(".mail-preview").getByText("The mail"))
                .hasCSS("margin-top", "8px");
        action(page, "Test it in your own mailbox").click();
        button(page, "Send a test").click();
        assertThat(page.getByText("The test is on its way.")).isVisible();
        assertThat(shop.announcements.tests)
                .containsExactly(Map.of("address", "seoyeon@example.com", "language", "EN"));

        page.getByLabel("Your words in English").fill("Fifty bottles.");
        assertThat(page.getByText("Save your changes before")).isVisible();
        button(page, "Save").click();
        page.getByLabel("Send it at").fill(LocalDate.now().plusDays(5) + "T12:00");
        assertThat(
                        page.getByText("The last emails would arrive after the release has opened")
                                .first())
                .isVisible();
        page.getByLabel("Send it at").fill("");
        assertThat(page.getByText("At 14 emails a second, sending takes about 12 minutes").first())
                .isVisible();
        button(page, "Send now").click();
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("7,598")).isVisible();
        assertThat(shop.announcements.announcements.values().iterator().next())
                .containsEntry("eventId", "before")
                .containsEntry(
                        "message",
                        Map.of("en", "Fifty bottles.", "ko", "한정 수량으로 준비한 와인을 소개해 드립니다."));
    }

    @Test
    void an_announcement_can_show_several_wines(Page page) {
        shop.role = "ADMIN";
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/announcements");

        page.locator("#productId").selectOption(FakeShop.ALMAVIVA);
        button(page, "Add another wine").click();
        page.locator("#productId").selectOption(FakeShop.SOLD_OUT);
        page.getByLabel("Subject in English").fill("New on the shelf");
        page.getByLabel("Your words in English").fill("Two of our favourites.");
        button(page, "Next: see the email").click();

        assertThat(button(page, "Send now")).isVisible();
        assertThat(shop.announcements.announcements.values().iterator().next())
                .containsEntry("productIds", List.of(FakeShop.ALMAVIVA, FakeShop.SOLD_OUT));
    }
}
