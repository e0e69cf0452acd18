package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.DUE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.NoticeEmail.AccountLimits;
import com.winemall.notification.content.NoticeEmail.Announcement;
import com.winemall.notification.content.NoticeEmail.Announcement.AnnouncedSale;
import com.winemall.notification.content.NoticeEmail.FeaturedWine;
import com.winemall.notification.content.NoticeEmail.ReleaseReminder;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.starter.clients.api.order.SaleStory;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.test.TestClock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The emails that show a wine with its picture: announcements, reminders of releases, and offers.
class AnnouncementEmailsTest {

    private static final String SHOP = TestSettings.SHOP.url();
    private static final String UNSUBSCRIBE = SHOP + "/api/marketing/unsubscribe?token=a-token";
    private static final SaleId SALE = new SaleId(new UUID(1, 1));
    private static final FeaturedWine BAROLO =
            new FeaturedWine(
                    new ProductId(new UUID(2, 1)),
                    LocalizedText.of("Barolo 2019", "바롤로 2019"),
                    new Amount(90_000),
                    new Amount(120_000),
                    null,
                    null);
    private static final FeaturedWine CHABLIS =
            new FeaturedWine(
                    new ProductId(new UUID(2, 2)),
                    LocalizedText.of("Chablis 2022", "샤블리 2022"),
                    new Amount(240_000),
                    new Amount(53_333),
                    6,
                    null);
    private static final String PICTURE =
            "src=\"" + SHOP + "/products/" + BAROLO.productId() + "/picture\"";
    private static final Announcement RELEASE =
            announcement(
                    new AnnouncedSale(
                            SALE,
                            true,
                            DUE,
                            DUE.plusSeconds(3_600),
                            DUE.plusSeconds(7_200),
                            new AccountLimits(null, true),
                            DUE.minusSeconds(300),
                            null,
                            null),
                    BAROLO);

    private ShopSettings settings = TestSettings.KOREAN_SHOP;
    private final MustacheEmailRenderer renderer =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> settings,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_announcement_from_korea_follows_the_rules_of_advertising_in_either_language(
            Language language) {
        var email = write(RELEASE, language);

        assertThat(email.subject()).startsWith("(광고) [Test Cellar] ");
        assertThat(email.headers())
                .containsEntry("List-Unsubscribe", "<" + UNSUBSCRIBE + ">")
                .containsEntry("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        assertThat(email.text())
                .contains(
                        UNSUBSCRIBE, "Unsubscribe", "수신 거부", "02-123-4567", "1 Test Street, Seoul")
                .containsAnyOf("harmful to your health", "건강을 해칩니다");
        assertThat(email.html())
                .contains(PICTURE, ">Unsubscribe</a>", ">수신 거부</a>", "a-token", "02-123-4567");
    }

    @Test
    void an_announcement_from_france_names_the_price_per_litre_of_a_case() {
        var wine = new WineLookup(CHABLIS.productId(), CHABLIS.title(), 12_000, 6, 750, true, 5);
        var email = announcement(null, SaleContentFactory.featuredAt(wine, 9_000));
        assertThat(write(email, Language.ENGLISH).text()).doesNotContain("per litre");

        settings =
                settings.with(
                        new ShopRegion("FR", settings.zone(), Currency.getInstance("EUR"), 14));

        assertThat(write(email, Language.ENGLISH).text()).contains("€20.00 per litre");
    }

    @Test
    void the_emails_of_an_allocation_from_france_name_the_price_per_litre() {
        var price = new Amount(9_000);
        var share = new OfferEmail.Share(CHABLIS.productId(), CHABLIS.title(), 2, price, 6, 4_500);
        var request = new OfferEmail.Share(BAROLO.productId(), BAROLO.title(), 0, price, 6, 4_500);
        var end = Instant.EPOCH;
        List<OfferEmail> emails =
                List.of(
                        new OfferEmail.AllocationOffered("May", List.of(share), null, end, null),
                        new OfferEmail.AllocationOffered("May", List.of(request), null, end, null),
                        new OfferEmail.AllocationReminder("May", List.of(share), null, end),
                        new OfferEmail.AllocationReminder(
                                "May", List.of(share, request), null, end));
        assertThat(emails).noneMatch(it -> write(it, Language.ENGLISH).text().contains("litre"));

        settings =
                settings.with(
                        new ShopRegion("FR", settings.zone(), Currency.getInstance("EUR"), 14));

        for (var email : emails) {
            assertThat(write(email, Language.ENGLISH).text()).contains("(€20.00 per litre)");
            assertThat(write(email, Language.KOREAN).text()).contains("(1리터당 €20.00)");
            assertThat(write(email, new Language("fr")).text()).contains("20,00", "le litre)");
        }
    }

    @Test
    void a_release_is_announced_with_its_price_its_tiers_and_its_limits() {
        var email = write(RELEASE, Language.ENGLISH);

        assertThat(email.text())
                .contains(
                        """
                        Only 60 <bottles>.
                        Be quick.

                        Barolo 2019
                        ₩90,000 per bottle

                        Early access for invited customers: Thursday, 5 March 2026, 14:05 (Korean Standard Time)
                        Opens to everyone: Thursday, 5 March 2026, 15:05 (Korean Standard Time)

                        You can enter the draw from Thursday, 5 March 2026, 14:00 (Korean Standard Time). Every entry made before the release opens has the same chance, so there is no need to hurry.

                        This release is limited to returning customers.

                        View release: %s/sales/%s
                        """
                                .formatted(SHOP, SALE));
        assertThat(email.html()).contains("Only 60 &lt;bottles&gt;.");
    }

    @Test
    void each_wine_has_its_link_and_an_allocation_leads_to_the_customers_own_page() {
        var wines = write(announcement(null, BAROLO, CHABLIS), Language.KOREAN);
        var allocation =
                write(
                        announcement(
                                new AnnouncedSale(
                                        SALE, false, DUE, null, DUE, null, null, null, null),
                                BAROLO),
                        Language.KOREAN);

        assertThat(wines.text())
                .contains(
                        "샤블리 2022\n6병들이 한 묶음에 240,000원\n\n상품 보기: "
                                + SHOP
                                + "/products/"
                                + CHABLIS.productId());
        assertThat(allocation.text())
                .contains("주문 기한: 2026년", SHOP + "/allocations")
                .doesNotContain("/products/", "/sales/");
    }

    @Test
    void a_story_follows_the_message_and_loses_its_picture_where_only_adults_see_wines() {
        var story = new SaleStory(LocalizedText.of("A <steep> hill.", "가파른 언덕."), "a.jpg");
        var email =
                new Announcement(
                        RELEASE.subject(),
                        RELEASE.message(),
                        RELEASE.wines(),
                        RELEASE.sale(),
                        story,
                        false);

        assertThat(write(email, Language.KOREAN).text()).contains("서둘러 주세요.\n\n가파른 언덕.\n\n");
        assertThat(write(email, Language.ENGLISH).html())
                .contains("A &lt;steep&gt; hill.", SHOP + Branding.PICTURES + "a.jpg");
        settings = settings.with(new AgeRule(AdultsOnly.ACCESS));
        assertThat(write(email, Language.ENGLISH).html()).contains("hill.").doesNotContain("<img");
    }

    @Test
    void a_test_looks_like_the_announcement() {
        var test = write(RELEASE.asTest(), Language.KOREAN);

        assertThat(test.kind()).isEqualTo(EmailKind.ANNOUNCEMENT_TEST);
        assertThat(test.html())
                .isEqualTo(write(RELEASE, Language.KOREAN).html().replaceFirst("Jane", "○○○"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_preview_differs_from_the_sent_email_only_in_the_name_and_the_personal_link(
            Language language) {
        var sent = write(RELEASE, language).text();

        assertThat(renderer.preview(RELEASE, language).text())
                .contains("○○○")
                .isEqualTo(
                        sent.replaceFirst("Jane", "○○○").replace(UNSUBSCRIBE, SHOP + "/notices"));
    }

    @Test
    void a_shop_abroad_does_not_mark_its_subject_in_korean() {
        settings =
                settings.with(
                        new ShopRegion(
                                "FR", ZoneId.of("Europe/Paris"), Currency.getInstance("EUR"), 14));

        var email = write(RELEASE, Language.ENGLISH);

        assertThat(email.subject()).isEqualTo("[Test Cellar] The 2019 is here");
        assertThat(email.text()).contains("Unsubscribe: " + UNSUBSCRIBE).doesNotContain("수신");
    }

    @Test
    void a_shop_that_shows_its_wines_only_to_adults_sends_no_picture() {
        settings = settings.with(new AgeRule(AdultsOnly.ACCESS));

        assertThat(write(RELEASE, Language.ENGLISH).html()).doesNotContain("<img");
    }

    @Test
    void a_reminder_is_no_marketing_and_only_that_of_a_restock_notice_can_be_ended_by_its_link() {
        var requested =
                write(
                        new ReleaseReminder(
                                SALE,
                                BAROLO,
                                DUE,
                                DUE.minusSeconds(300),
                                new AccountLimits(DUE, true),
                                false,
                                true,
                                true,
                                List.of(),
                                null,
                                null),
                        Language.ENGLISH);
        var ofNotice =
                write(
                        new ReleaseReminder(
                                SALE, BAROLO, DUE, null, null, false, false, false, List.of(), null,
                                null),
                        Language.KOREAN);

        assertThat(requested.subject()).isEqualTo("[Test Cellar] New time: Barolo 2019");
        assertThat(requested.text())
                .contains(
                        "This release has been rescheduled",
                        "allocated by a draw",
                        "the draw from Thursday, 5 March 2026, 14:00",
                        "accounts confirmed before Thursday",
                        " and returning customers")
                .doesNotContain("first come");
        assertThat(requested.html()).contains(PICTURE);
        assertThat(requested.unsubscribe()).isNull();
        assertThat(ofNotice.subject()).isEqualTo("[Test Cellar] 14:05 판매 시작: 바롤로 2019");
        assertThat(ofNotice.text()).contains("선착순").doesNotContain("추첨");
        assertThat(ofNotice.unsubscribe()).hasPath("/api/restock-subscriptions/unsubscribe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_offer_of_an_allocation_has_the_picture_and_the_merchants_words(Language language) {
        var email =
                write(
                        new OfferEmail.AllocationOffered(
                                "Spring",
                                List.of(
                                        new OfferEmail.Share(
                                                BAROLO.productId(),
                                                BAROLO.title(),
                                                2,
                                                BAROLO.price(),
                                                null,
                                                null)),
                                null,
                                DUE,
                                "A <great> year."),
                        language);

        assertThat(email.text()).contains("A <great> year.\n\n");
        assertThat(email.html()).contains(PICTURE, "A &lt;great&gt; year.");
    }

    @Test
    void the_emails_of_a_ballot_show_all_wines_and_do_not_ask_to_be_quick() {
        var reminder =
                write(
                        new ReleaseReminder(
                                SALE,
                                BAROLO,
                                DUE,
                                null,
                                null,
                                false,
                                false,
                                true,
                                List.of(CHABLIS),
                                "Spring",
                                DUE),
                        Language.ENGLISH);
        var announced =
                write(
                        announcement(
                                new AnnouncedSale(
                                        SALE, true, DUE, null, DUE, null, null, "Spring", DUE),
                                BAROLO,
                                CHABLIS),
                        Language.ENGLISH);

        assertThat(reminder.subject()).endsWith(": Spring");
        assertThat(List.of(reminder.text(), announced.text()))
                .allSatisfy(it ->
                        assertThat(it)
                                .contains("Barolo", "Chablis", "enter until Thursday")
                                .doesNotContain("first come"));
    }

    @Test
    void a_wine_that_is_cancelled_alone_does_not_end_the_order() {
        var email =
                write(
                        new OfferEmail.SaleCancelled("Spring", "Corked.", BAROLO.title(), true),
                        Language.ENGLISH);

        assertThat(email.text()).contains("Barolo", "The other wines").doesNotContain("in full");
    }

    private static Announcement announcement(@Nullable AnnouncedSale sale, FeaturedWine... wines) {
        return new Announcement(
                LocalizedText.of("The 2019 is here", "2019년산이 들어왔습니다"),
                LocalizedText.of("Only 60 <bottles>.\nBe quick.", "60병뿐입니다.\n서둘러 주세요."),
                List.of(wines),
                sale,
                null,
                false);
    }

    private RenderedEmail write(EmailContent content, Language language) {
        return renderer.render(
                SomeEmails.claimed(
                        content,
                        new Recipient(
                                "jane@example.com", "Jane", language, "a-token", false, false)));
    }
}
