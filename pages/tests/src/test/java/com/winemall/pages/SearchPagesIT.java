package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

/// A Korean customer searches, in a browser.
@ShopTest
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
        assertThat(suggestions(page)).hasText(new String[] {"리슬링", "켈러 리슬링 폰 데어 펠스 2022"});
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
        suggestions(page).getByText("알마비바 2020").click();

        assertThat(page.getByRole(AriaRole.HEADING, named("알마비바 2020"))).isVisible();
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("칠레, 마이포 밸리, 푸엔테 알토");
        assertThat(page.getByRole(AriaRole.MAIN)).containsText("안데스 산기슭");
    }

    @Test
    void the_countries_to_choose_from_are_those_of_the_shops_wines(Page page) {
        page.navigate(address);

        assertThat(page.getByLabel("국가").locator("option")).hasText(new String[] {"국가 전체", "칠레"});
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
        assertThat(page.getByRole(AriaRole.LINK, named("알마비바 2020"))).isInViewport();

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
