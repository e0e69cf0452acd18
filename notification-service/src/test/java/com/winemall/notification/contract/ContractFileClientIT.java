package com.winemall.notification.contract;

import static com.winemall.notification.ExternalServices.SERVICES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.sending.AttachmentClient.UnavailableException;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.api.order.ShopFileLookupApi.Picture;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NotificationTest
class ContractFileClientIT {

    private static final String CURRENT = "2027-01-02.1";
    private static final String EARLIER = "2026-12-20.1";
    private static final String EARLIER_PATH = "/shop-texts/TERMS/" + EARLIER;

    private ShopSettings settings =
            TestSettings.KOREAN_SHOP.with(
                    new LegalTexts(
                            new LegalText(
                                    CURRENT,
                                    List.of(EARLIER),
                                    LocalizedText.of("New terms", "새 약관")),
                            null));
    private final ContractFileClient client;

    ContractFileClientIT(ServiceClientFactory clients) {
        this.client = new ContractFileClient(clients, () -> settings);
    }

    @AfterEach
    void reset_order_service() {
        SERVICES.isDown = false;
        SERVICES.shopFiles.clear();
        SERVICES.shopFileRequests.clear();
    }

    @Test
    void the_current_terms_and_the_form_are_built_once_and_need_no_request() throws Exception {
        var files = client.of(confirmation(CURRENT, "ko", null));

        assertThat(files)
                .extracting(Attachment::fileName)
                .containsExactly("terms-of-sale-2027-01-02-1.txt", "withdrawal-form.txt");
        assertThat(textOf(files.getFirst())).isEqualTo("\uFEFF이용약관 (버전 2027-01-02.1)\n\n새 약관");
        assertThat(textOf(files.getLast())).contains("청약철회서", "Test Cellar, 1 Test Street, Seoul");
        assertThat(client.of(confirmation(CURRENT, "ko", null)))
                .zipSatisfy(files, (again, first) -> assertThat(again).isSameAs(first));
        assertThat(SERVICES.shopFileRequests).doesNotContain("/shop-texts/TERMS/" + CURRENT);
    }

    @Test
    void an_order_gets_the_terms_that_it_was_placed_under_and_they_are_fetched_once()
            throws Exception {
        SERVICES.shopFiles.put(EARLIER_PATH, LocalizedText.of("Old terms"));

        client.of(confirmation(EARLIER, "en", null));
        var files = client.of(confirmation(EARLIER, "en", null));

        assertThat(textOf(files.getFirst())).endsWith("version 2026-12-20.1\n\nOld terms");
        assertThat(SERVICES.shopFileRequests).containsOnlyOnce(EARLIER_PATH);
    }

    @Test
    void a_confirmation_waits_while_order_service_is_down() throws Exception {
        SERVICES.shopFiles.put(EARLIER_PATH, LocalizedText.of("Old terms"));
        SERVICES.isDown = true;

        assertThatThrownBy(() -> client.of(confirmation(EARLIER, "en", null)))
                .isInstanceOf(UnavailableException.class);

        SERVICES.isDown = false;
        assertThat(client.of(confirmation(EARLIER, "en", null))).hasSize(2);
    }

    @Test
    void a_confirmation_does_not_wait_for_terms_that_order_service_does_not_have()
            throws Exception {
        assertThat(client.of(confirmation(EARLIER, "en", null)))
                .extracting(Attachment::fileName)
                .containsExactly("withdrawal-form.txt");

        SERVICES.shopFiles.put(EARLIER_PATH, LocalizedText.of("Old terms"));
        assertThat(client.of(confirmation(EARLIER, "en", null))).hasSize(2);
    }

    @Test
    void the_form_names_the_seller_as_it_is_now() throws Exception {
        client.of(confirmation(CURRENT, "fr", null));

        settings =
                settings.with(
                        new Merchant("Cave d'Or", null, "Beaune", null, "a@cave.test", null, null));

        assertThat(textOf(client.of(confirmation(CURRENT, "fr", null)).getLast()))
                .contains(
                        "À l’attention de Cave d'Or, Beaune, a@cave.test",
                        "(*) Rayez la mention inutile.");
    }

    @Test
    void a_shop_in_the_eu_attaches_the_legal_guarantee_notice_but_not_the_banner()
            throws Exception {
        byte[] png = {1, 2, 3};
        SERVICES.shopFiles.put("/shop-pictures/a.png", new Picture("image/png", png));
        var artwork = LocalizedText.of("a.png");
        settings =
                settings.with(
                                new ShopRegion(
                                        "FR",
                                        ZoneId.of("Europe/Paris"),
                                        Currency.getInstance("EUR"),
                                        14))
                        .with(
                                new LegalNotices(
                                        List.of(
                                                new LegalNotice(
                                                        PrescribedNotice.LEGAL_GUARANTEE, artwork),
                                                new LegalNotice(
                                                        PrescribedNotice.SALE_TO_MINORS,
                                                        artwork))));

        var files = client.of(confirmation(CURRENT, "fr", null));

        assertThat(files)
                .extracting(Attachment::fileName)
                .containsExactly(
                        "conditions-generales-de-vente-2027-01-02-1.txt",
                        "formulaire-de-retractation.txt",
                        "legal-guarantee.png");
        assertThat(files.getLast().content()).isEqualTo(png);
    }

    @Test
    void a_replacement_is_no_new_contract() throws Exception {
        assertThat(client.of(confirmation(CURRENT, "en", SomeEmails.ORDER))).isEmpty();
    }

    private static String textOf(Attachment file) {
        return new String(file.content(), UTF_8);
    }

    private static ClaimedEmail confirmation(String terms, String language, OrderId replaces) {
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        List.of(),
                        new Amount(0),
                        null,
                        null,
                        null,
                        false,
                        terms,
                        null,
                        replaces,
                        7,
                        null,
                        null,
                        null,
                        null);
        var paid =
                new OrderEmail.OrderPaid(
                        SomeEmails.ORDER, 1, new Amount(1), SomeEmails.DUE, contract);
        return SomeEmails.claimed(
                paid, new Recipient("jane@example.com", "Jane", Language.of(language)));
    }
}
