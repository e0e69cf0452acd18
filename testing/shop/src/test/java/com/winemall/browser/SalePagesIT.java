package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.openAction;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.shop.Sale;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How the shop presents its sales: their stories, and their deadlines.
@Tag("slow")
class SalePagesIT extends ConsoleTest {

    private static final int PICTURE_WIDTH = 600;
    private static final Map<String, ?> STORY =
            Map.of("text", Map.of("en", "A steep hill.", "ko", "가파른 언덕."));

    @Test
    void a_planned_story_is_on_the_page_in_the_preview_of_its_link_and_in_the_announcement()
            throws IOException {
        openAsAdministrator("/console/sales/new?wine=" + merchant.addWine(48).id());
        field("Bottles").fill("48");
        page.getByText("Add a story").click();
        field("Story (English)").fill("A <steep> hill.");
        field("Story (Korean)").fill("가파른 언덕.");
        field("Story image").setInputFiles(picture());
        assertThat(button("Remove image")).isVisible();
        button("Schedule release").click();
        var release = awaitPlannedSale();
        var path = "/sales/" + release.get("id").asString();

        link("Create announcement").click();
        button("Next: preview email").click();
        var email = page.frameLocator(".email-preview");
        assertThat(email.locator("body")).containsText("A <steep> hill.");
        assertThat(email.locator("body"))
                .containsText("48 bottles in total, limited to 1 bottle per customer");
        assertThat(email.locator("img").first()).hasJSProperty("naturalWidth", PICTURE_WIDTH);

        open(path + "?lang=ko");
        var picture = page.locator(".story img");
        picture.scrollIntoViewIfNeeded();
        assertThat(picture).hasJSProperty("naturalWidth", PICTURE_WIDTH);
        assertThat(page.locator(".story")).hasText("A <steep> hill.");
        assertThat(meta("og:description")).endsWith(" · 가파른 언덕.");
        assertThat(meta("og:image")).isEqualTo(address + picture.getAttribute("src"));
        // This response is pushed to all open pages.
        assertThat(release.toString()).doesNotContain("hill");
    }

    @Test
    void the_story_of_an_open_release_is_changed_in_all_languages_at_once_and_removed() {
        var text = Map.of("en", "A steep hill.");
        var release =
                merchant.openSale(merchant.addWine(6), 6, Map.of("story", Map.of("text", text)));
        var story = release.path() + "/story";
        openAsAdministrator("/console/sales/" + release.id());

        openAction(page, "Edit story").getByLabel("Story (English)").fill("A gentle hill.");
        button("Save story").click();
        assertThat(page.locator(".story")).hasText("A gentle hill.");
        assertThat(merchant.read(story).get("text").propertyNames()).containsExactly("en");

        openAction(page, "Edit story").getByLabel("Story (English)").fill("");
        button("Save story").click();
        assertThat(page.locator(".story")).hasCount(0);
        assertThat(merchant.read(story).isEmpty()).isTrue();
    }

    @Test
    void a_story_that_is_rejected_changes_nothing() {
        var release = planRelease(merchant.addWine(6), 6, Map.of("story", STORY));
        var story = release.path() + "/story";
        var tooLong = Map.of("en", "A hill.", "ko", "언덕.", "fr", "a".repeat(2_001));

        merchant.login().put(story, Map.of("text", tooLong)).expect(400);
        merchant.login().put(story, Map.of("picture", "0".repeat(32) + ".png")).expect(400);
        merchant.login().put(story, Map.of("words", "A hill.")).expect(400);
        shop.newShopper().login().put(story, Map.of()).expect(403);

        assertThat(merchant.read(story).at("/text/en").asString()).isEqualTo("A steep hill.");
    }

    @Test
    void only_the_customers_on_its_list_read_the_story_of_an_allocation() {
        var allocation =
                merchant.openSale(
                        merchant.addWine(6), 6, Map.of("kind", "ALLOCATION", "story", STORY));
        var listed = logIn();
        var list = List.of(Map.of("email", listed.login().email(), "quantity", 1));
        merchant.login().put(allocation.path() + "/allocations", list).expect(200);
        listed.awaitEmails("ALLOCATION_OFFERED");
        var other = shop.newShopper().login();
        var words = Map.of("en", "Spring");
        var draft = Map.of("subject", words, "message", words, "saleId", allocation.id());
        var announcement =
                "/api/announcements/"
                        + merchant.post("/api/announcements", draft).get("id").asString();

        open("/allocations");

        assertThat(page.locator(".story")).hasText("A steep hill.");
        shop.gateway().get(allocation.path() + "/story", null).expect(404);
        other.get("/api/allocations/" + allocation.id() + "/story").expect(403);
        assertThat(other.get("/api/allocations/me").body().isEmpty()).isTrue();
        assertThat(shop.gateway().get("/sales/" + allocation.id(), null).body().asString())
                .contains("og:title")
                .doesNotContain("steep", "언덕");
        assertThat(merchant.read(announcement + "/preview?language=EN").toString())
                .doesNotContain("steep", "in total");
    }

    @Test
    void the_adult_check_guards_a_story() {
        var release = planRelease(merchant.addWine(6), 6, Map.of("story", STORY));
        merchant.changeAccess("age", age -> age.put("adultCheck", "ACCESS"));
        var story = release.path() + "/story";

        shop.gateway().get(story, null).expect(401);
        ShoppingTest.signUp(shop).get(story).expect(403);
        shop.newShopper().login().get(story).expect(200);
        assertThat(shop.gateway().get("/sales/" + release.id(), null).body().asString())
                .contains("noindex")
                .doesNotContain("steep", "언덕");
    }

    @Test
    void the_first_page_and_today_show_each_current_sale_with_its_next_deadline() {
        var now = shop.now();
        var entriesUntil = now.plus(Duration.ofDays(2));
        var times =
                Map.of(
                        "entriesUntil",
                        entriesUntil,
                        "drawAt",
                        now.plus(Duration.ofDays(3)),
                        "usesBeacon",
                        false);
        var ballot =
                merchant.openSale(
                        merchant.addWine(6),
                        6,
                        Map.of(
                                "kind",
                                "BALLOT",
                                "ballot",
                                times,
                                "endsAt",
                                now.plus(Duration.ofDays(4))));
        var planned = planRelease(merchant.addWine(6), 6, Map.of());
        var open = merchant.openSale(merchant.addWine(6), 6, Map.of());
        var ended = merchant.openSale(merchant.addWine(6), 6, Map.of());
        merchant.post(ended.path() + "/close", Map.of());

        for (var path : List.of("/", "/console")) {
            openAsAdministrator(path);

            assertThat(partOf(open)).containsText("Closes on " + written(open.endsAt()));
            assertThat(partOf(planned)).containsText("Opens on " + written(planned.startsAt()));
            assertThat(partOf(ballot)).containsText("Entries close on " + written(entriesUntil));
            assertThat(partOf(ended)).hasCount(0);
        }
        assertThat(merchant.read("/api/sales?current=true&size=100").findValuesAsString("id"))
                .contains(open.id(), planned.id(), ballot.id())
                .doesNotContain(ended.id());
    }

    private Locator partOf(Sale sale) {
        return page.locator(
                ":is(.release-banner, main li:not(.product-card)):has(a[href$='/sales/%s'])"
                        .formatted(sale.id()));
    }

    private static String written(Instant time) {
        return DateTimeFormatter.ofPattern("EEEE d MMMM 'at' HH:mm", Locale.UK)
                .format(time.atZone(SHOP_ZONE));
    }

    private String meta(String property) {
        return page.locator("meta[property='" + property + "']").getAttribute("content");
    }

    private static FilePayload picture() throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(
                new BufferedImage(PICTURE_WIDTH, 300, BufferedImage.TYPE_INT_RGB), "png", file);
        return new FilePayload("hill.png", "image/png", file.toByteArray());
    }
}
