package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The shop of [BrandingIT] in a browser.
@Tag("slow")
class BrandingPagesIT extends ShoppingTest {

    @Test
    void the_pages_apply_the_branding_and_stay_readable() throws Exception {
        var branding = BrandingIT.chooseBranding(shop);
        var release = planRelease(Duration.ofHours(54), Map.of());
        logInWithForm(shop.newShopper().login());

        assertThat(Accessibility.violations(page, address, List.of("/"), "en", ColorScheme.LIGHT))
                .isEmpty();
        assertThat(page).hasTitle("Wines – Léon & Fils");
        assertThat(page.locator(".logo")).hasText("Léon & Fils");
        assertThat(page.locator(".logo img")).hasAttribute("src", branding.get("logo").asString());
        assertThat(page.locator(".welcome")).containsText("Since 1921.");
        assertThat(page.locator(".welcome img"))
                .hasAttribute("src", branding.get("picture").asString());
        assertThat(page.locator(".release-banner .primary"))
                .hasCSS("background-color", "rgb(255, 215, 0)");

        open(release);
        button("Remind me").click();
        var calendar = page.locator("a[download='Léon & Fils.ics']").getAttribute("href");
        assertThat(URLDecoder.decode(calendar, UTF_8))
                .contains("SUMMARY:Léon & Fils: ")
                .doesNotContainIgnoringCase("WineMall");
    }
}
