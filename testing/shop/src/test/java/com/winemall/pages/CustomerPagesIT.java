package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;
import static com.winemall.pages.StorefrontIT.logIn;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Importing customers and putting them into groups, and the pages of the links in their mails.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class CustomerPagesIT {

    private final FakeShop shop;
    private final String address;

    CustomerPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_file_is_checked_and_imported_and_a_customer_is_added_to_a_group(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + "/console/customer-import");

        page.getByLabel("Choose a file")
                .setInputFiles(
                        new FilePayload("customers.csv", "text/csv", "Email,Name".getBytes(UTF_8)));
        page.getByLabel("Add all of them to a group").fill("Newsletter");
        button(page, "Check the file").click();
        assertThat(page.getByText("The consent has no date")).isVisible();
        button(page, "Import 499 customers").click();
        link(page, "Show the customers").click();
        assertThat(page.getByText("2,450,000 won")).isVisible();
        page.getByLabel("Select Kim Seoyeon").check();
        button(page, "Add to the group").click();

        assertThat(page.getByText("The group is changed.")).isVisible();
        assertThat(shop.customers.changes)
                .containsExactly(
                        "/api/users/imports?titleRow=1&columns=email:1,name:2&group=Newsletter&dryRun=true",
                        "/api/users/imports?titleRow=1&columns=email:1,name:2&group=Newsletter",
                        "/api/customer-groups/%s/members {add=[%s]}"
                                .formatted(FakeCustomers.CLUB, FakeCustomers.KIM));
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void the_merchant_states_where_consents_were_given_and_invites_a_group(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + "/console/customer-import");

        page.getByLabel("Choose a file")
                .setInputFiles(
                        new FilePayload("customers.csv", "text/csv", "Email,Name".getBytes(UTF_8)));
        page.getByLabel("Where they agreed").fill("Checkout");
        page.getByLabel("Last day on which").fill("2025-06-30");
        button(page, "Check the file").click();
        button(page, "Import 499 customers").click();
        assertThat(link(page, "Show the customers")).isVisible();
        page.navigate(address + "/console/customer-groups");
        button(page, "Invite").click();
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("285 invitations are on their way")).isVisible();
        assertThat(shop.customers.changes)
                .endsWith(
                        "/api/users/imports?titleRow=1&columns=email:1,name:2&consentsGivenWhere=Checkout&consentsGivenUntil=2025-06-30",
                        "/api/customer-groups/%s/claim-links?includeRefusing=false"
                                .formatted(FakeCustomers.CLUB));
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void staff_of_a_real_shop_set_up_a_second_factor_before_the_console_opens(Page page) {
        shop.role = "ADMIN";
        shop.customers.needsSecondFactor = true;
        logIn(page, address);
        page.navigate(address + "/console/customers");

        page.getByLabel("Current password").fill(FakeShop.PASSWORD);
        assertThat(page.getByText("2,450,000 won")).isHidden();
        button(page, "Set up").click();
        page.locator("[name=code]").fill("123456");
        button(page, "Switch on").click();
        assertThat(page.getByText("abcde23456")).isVisible();
        button(page, "Open the console").click();

        assertThat(page.getByText("2,450,000 won")).isVisible();
    }

    @Test
    void staff_block_and_unblock_a_customer(Page page) {
        shop.role = "SUPPORT";
        logIn(page, address);
        page.navigate(address + "/console/customers/" + FakeCustomers.KIM);

        button(page, "Block the account").click();
        page.getByLabel("Why is it blocked?").fill("Resells wine");
        page.locator("dialog[open] .danger").click();
        assertThat(page.getByText("Lee Jun blocked this account")).isVisible();
        button(page, "Unblock the account").click();
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("Lee Jun blocked this account")).isHidden();
        var path = "/api/users/" + FakeCustomers.KIM + "/block";
        assertThat(shop.customers.changes)
                .containsExactly(path + " {reason=Resells wine}", path + " {}");
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void an_imported_customer_unsubscribes_and_claims_the_account(Page page) {
        page.navigate(address + "/unsubscribe?token=of-the-mail");
        button(page, "Unsubscribe").click();
        assertThat(page.getByText("You are unsubscribed.")).isVisible();

        page.navigate(address + "/claim?customer=" + FakeCustomers.KIM);
        button(page, "Email me the link").click();
        assertThat(page.getByText("The link is on its way.")).isVisible();

        page.navigate(address + "/claim?token=of-the-link");
        assertThat(page.getByLabel("I agree to receive advertising")).not().isChecked();
        page.getByLabel("New password").fill(FakeShop.PASSWORD);
        button(page, "Save and sign in").click();

        assertThat(link(page, "Kim Seoyeon")).isVisible();
        assertThat(shop.customers.changes)
                .satisfiesExactly(
                        it -> assertThat(it).contains("unsubscribe?token=of-the-mail"),
                        it -> assertThat(it).contains("customerId=" + FakeCustomers.KIM),
                        it -> assertThat(it).contains("token=of-the-link", "advertising=false"));
    }
}
