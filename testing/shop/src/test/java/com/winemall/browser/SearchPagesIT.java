package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A Korean customer searches, in a browser.
@Tag("slow")
class SearchPagesIT extends ShoppingTest {

    /// A new mall has a hundred wines.
    private static final Pattern ALL_WINES = Pattern.compile("와인 \\d{3}종");

    @BeforeEach
    void speak_korean() {
        page.addInitScript("localStorage.setItem('language', 'ko')");
    }

    @Test
    void a_suggested_grape_is_searched_and_a_suggested_wine_is_opened() {
        open("/");
        var field = byRole(AriaRole.COMBOBOX, "검색");

        field.fill("리슬");
        assertThat(suggestions()).containsText(new String[] {"리슬링", "켈러 리슬링 폰 데어 펠스 2022"});
        assertThat(suggestions().first()).hasText("리슬링");
        field.press("ArrowDown");
        field.press("Enter");

        assertThat(field).hasValue("리슬링");
        assertThat(suggestions()).hasCount(0);

        field.fill("리슬");
        assertThat(suggestions().first()).hasText("리슬링");
        field.press("ArrowDown");
        field.fill("그랜지");
        field.press("Enter");

        assertThat(field).hasValue("그랜지");

        field.fill("알마");
        suggestions().getByText("비냐 알마비바 2020").click();

        assertThat(byRole(AriaRole.HEADING, "비냐 알마비바 2020")).isVisible();
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("칠레, 마이포 밸리, 푸엔테 알토");
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("안데스 산기슭");
    }

    @Test
    void the_previous_results_fade_while_a_search_is_pending() {
        open("/");
        assertThat(page.getByText(ALL_WINES)).isVisible();
        List<Route> held = new ArrayList<>();
        page.route("**/api/products?*", held::add);

        byRole(AriaRole.COMBOBOX, "검색").fill("알마비바");

        var wines = page.locator("section[aria-labelledby=wines] .shelf");
        assertThat(wines).hasCSS("opacity", "0.3");
        page.waitForCondition(() -> !held.isEmpty());
        held.forEach(Route::resume);
        assertThat(page.getByText(ALL_WINES)).isHidden();
        assertThat(wines).hasCSS("opacity", "1");
    }

    @Test
    void a_filter_shows_its_choices_with_their_numbers_and_can_be_removed() {
        open("/");
        var filter = byRole(AriaRole.BUTTON, "국가");
        var choices = byRole(AriaRole.GROUP, "국가").getByRole(AriaRole.LISTITEM);

        filter.click();
        assertThat(choices).containsText(new String[] {"스페인 9", "칠레 5"});

        choices.getByText("칠레").click();

        assertThat(filter).hasText("국가: 칠레");
        assertThat(filter).isFocused();
        assertThat(byRole(AriaRole.LINK, "비냐 알마비바 2020")).isVisible();
        assertThat(page.getByText(ALL_WINES)).isHidden();

        filter.click();
        choices.getByText("전체").click();
        assertThat(page.getByText(ALL_WINES)).isVisible();
    }

    @Test
    void a_long_list_of_choices_can_be_searched() {
        open("/");
        button("생산자").click();

        page.getByLabel("목록에서 찾기").fill("알마비바");

        assertThat(byRole(AriaRole.GROUP, "생산자").getByRole(AriaRole.LISTITEM))
                .hasText(new String[] {"비냐 알마비바 1"});
    }

    @Test
    void the_pages_of_five_thousand_wines_fit_a_phone() {
        var wine = merchant.read(sampleWine("almaviva").path());
        var found =
                Map.of(
                        "content",
                        List.of(wine),
                        "page",
                        Map.of("number", 99, "size", 24, "totalElements", 5000, "totalPages", 209));
        page.route("**/api/products?*", route -> respond(route, found));
        page.setViewportSize(320, 640);

        open("/?page=99");

        assertThat(byRole(AriaRole.NAVIGATION, "페이지").getByRole(AriaRole.LINK))
                .hasText(new String[] {"1", "99", "101", "209", "다음"});
        assertThat(page.locator("html")).hasJSProperty("scrollWidth", 320);
    }

    @Test
    void on_a_phone_the_results_are_on_the_first_screen_while_a_release_is_on() {
        // The sample release may have ended.
        openRelease(Map.of());
        page.setViewportSize(390, 844);
        open("/");
        var release = page.getByText("구매하러 가기");
        var field = byRole(AriaRole.COMBOBOX, "검색");
        assertThat(release).isVisible();

        field.fill("알마비바");
        field.press("Enter");

        assertThat(page.getByText("와인 1종")).isInViewport();
        assertThat(byRole(AriaRole.LINK, "비냐 알마비바 2020")).isInViewport();

        field.clear();

        assertThat(page.getByText(ALL_WINES)).isInViewport();
        assertThat(release).isHidden();
    }

    @Test
    void a_release_describes_its_wine() {
        open(merchant.openSale(sampleWine("unico"), 1, Map.of()));

        var about = byRole(AriaRole.REGION, "와인 정보");

        assertThat(about).containsText("10년 가까이 숙성");
        assertThat(about).containsText("템프라니요, 까베르네 소비뇽");
    }

    private Locator suggestions() {
        return page.getByRole(AriaRole.LISTBOX).getByRole(AriaRole.OPTION);
    }
}
