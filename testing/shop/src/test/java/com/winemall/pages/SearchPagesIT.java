package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A Korean customer searches, in a browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class SearchPagesIT {

    private final FakeShop shop;
    private final String address;

    SearchPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop(Page page) {
        shop.open();
        page.addInitScript("localStorage.setItem('language', 'ko')");
    }

    @Test
    void a_suggested_grape_is_searched_and_a_suggested_wine_is_opened(Page page) {
        page.navigate(address);
        var field = page.getByRole(AriaRole.COMBOBOX, named("검색"));

        field.fill("리슬");
        assertThat(suggestions(page)).hasText(new String[] {"리슬링", "바인굿 켈러 리슬링 폰 데어 펠스 2022"});
        field.press("ArrowDown");
        field.press("Enter");

        assertThat(field).hasValue("리슬링");
        assertThat(suggestions(page)).hasCount(0);

        field.fill("리슬");
        assertThat(suggestions(page)).hasCount(2);
        field.press("ArrowDown");
        field.fill("그랜지");
        field.press("Enter");

        assertThat(field).hasValue("그랜지");

        field.fill("알마");
        suggestions(page).getByText("비냐 알마비바 2020").click();

        assertThat(page.getByRole(AriaRole.HEADING, named("비냐 알마비바 2020"))).isVisible();
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("칠레, 마이포 밸리, 푸엔테 알토");
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("안데스 산기슭");
    }

    @Test
    void a_filter_shows_its_choices_with_their_numbers_and_can_be_removed(Page page) {
        page.navigate(address);
        var filter = page.getByRole(AriaRole.BUTTON, named("국가"));
        var choices = page.getByRole(AriaRole.GROUP, named("국가")).getByRole(AriaRole.LISTITEM);

        filter.click();
        assertThat(choices).hasText(new String[] {"칠레 1,200", "스페인 7"});
        page.getByLabel("목록에서 찾기").fill("칠");
        assertThat(choices).hasCount(1);
        choices.getByText("칠레").click();

        assertThat(filter).hasText("국가: 칠레");
        assertThat(filter).isFocused();
        assertThat(page.getByRole(AriaRole.LINK, named("비냐 알마비바 2020"))).isVisible();
        assertThat(page.getByText("와인 17종")).isHidden();

        filter.click();
        choices.getByText("전체").click();
        assertThat(page.getByText("와인 17종")).isVisible();
    }

    @Test
    void the_pages_of_five_thousand_wines_fit_a_phone(Page page) {
        var wine = shop.wines.get(FakeShop.ALMAVIVA);
        var found =
                Map.of(
                        "content",
                        List.of(wine),
                        "page",
                        Map.of("number", 99, "size", 24, "totalElements", 5000, "totalPages", 209));
        page.route(
                Pattern.compile("/api/products\\?"),
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setBody(JsonMapper.shared().writeValueAsString(found))));
        page.setViewportSize(320, 640);

        page.navigate(address + "/?page=99");

        assertThat(page.getByRole(AriaRole.NAVIGATION, named("페이지")).getByRole(AriaRole.LINK))
                .hasText(new String[] {"1", "99", "101", "209", "다음"});
        assertThat(page.locator("html")).hasJSProperty("scrollWidth", 320);
    }

    @Test
    void on_a_phone_the_results_are_on_the_first_screen_while_a_release_is_on(Page page) {
        page.setViewportSize(390, 844);
        page.navigate(address);
        var release = page.getByText("구매하러 가기");
        var field = page.getByRole(AriaRole.COMBOBOX, named("검색"));
        assertThat(release).isVisible();

        field.fill("알마비바");
        field.press("Enter");

        assertThat(page.getByText("와인 1종")).isInViewport();
        assertThat(page.getByRole(AriaRole.LINK, named("비냐 알마비바 2020"))).isInViewport();

        field.clear();

        assertThat(page.getByText("와인 17종")).isInViewport();
        assertThat(release).isHidden();
    }

    @Test
    void a_release_tells_about_its_wine(Page page) {
        page.navigate(address + "/events/open");

        var about = page.getByRole(AriaRole.REGION, named("와인 정보"));

        assertThat(about).containsText("10년 가까이 숙성");
        assertThat(about).containsText("템프라니요, 까베르네 소비뇽");
    }

    private static Locator suggestions(Page page) {
        return page.getByRole(AriaRole.LISTBOX).getByRole(AriaRole.OPTION);
    }

    private static Page.GetByRoleOptions named(String name) {
        return new Page.GetByRoleOptions().setName(name);
    }
}
