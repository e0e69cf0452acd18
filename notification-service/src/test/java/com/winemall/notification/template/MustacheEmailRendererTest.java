package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.DUE;
import static com.winemall.notification.email.SomeEmails.ORDER;
import static com.winemall.notification.email.SomeEmails.PAYMENT_REQUEST;
import static com.winemall.notification.email.SomeEmails.canceled;
import static com.winemall.notification.email.SomeEmails.claimed;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.Units;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.Discounted;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.FulfilmentEmail;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.OrderEmail.OutOfStock;
import com.winemall.notification.content.OrderEmail.PaymentRequest;
import com.winemall.notification.content.Quantity;
import com.winemall.notification.content.RepricingReasons;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.test.TestClock;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MustacheEmailRendererTest {

    private static final Recipient HANEUL = new Recipient("ha@example.com", "김하늘", Language.KOREAN);
    private static final Recipient JANE =
            new Recipient("jane@example.com", "Jane", Language.ENGLISH);

    private static final Recipient KOREAN_STAFF =
            new Recipient("staff@winemall.test", null, Language.KOREAN);
    private static final Recipient ENGLISH_STAFF =
            new Recipient("staff@winemall.test", null, Language.ENGLISH);

    private static final ProductId WINE = new ProductId(ORDER.value());

    private static final EmailSettings SETTINGS = TestSettings.with(Map.of());

    private static final MustacheEmailRenderer RENDERER =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> TestSettings.KOREAN_SHOP,
                    TestLinks.of(SETTINGS),
                    new TestClock(DUE));

    @Test
    void a_withdrawal_is_confirmed_with_its_wine_and_time_and_a_rejection_has_its_reason() {
        var line = new Line(LocalizedText.of("Barolo", "바롤로"), new Amount(600_000), 2, 6);
        var confirmed =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER,
                        line,
                        Instant.parse("2026-12-04T05:07:00Z"),
                        null,
                        null,
                        null,
                        null,
                        null);
        var rejected =
                new FulfilmentEmail.WithdrawalEnded(
                        ORDER, line, true, "It was opened.", null, null, null, null);
        var kept =
                new FulfilmentEmail.WithdrawalEnded(
                        ORDER, line, false, null, null, null, null, null);

        assertThat(write(confirmed, JANE).text())
                .contains("Wine: Barolo, 2 cases of 6 bottles")
                .containsPattern("Received at: .*2026.*:07");
        assertThat(write(confirmed, HANEUL).html()).contains("바롤로, 6병들이 2묶음", "접수 일시: 2026");
        assertThat(write(rejected, JANE).text())
                .contains("cannot accept your withdrawal", "It was opened.");
        assertThat(write(rejected, HANEUL).html()).contains("환불해 드릴 수 없습니다", "It was opened.");
        assertThat(write(kept, JANE).subject()).endsWith("Your withdrawal has been cancelled");
    }

    @Test
    void the_stored_text_of_each_email_about_an_order_is_the_one_that_staff_may_read()
            throws ReflectiveOperationException {
        var unclaimed = new Recipient(JANE.address(), "Jane", Language.ENGLISH, null, true, false);
        for (var kind : Stream.of(EmailKind.values()).filter(EmailKind::isAboutOrder).toList()) {
            var content = new SampleEmails(3, 1, true, true).of(kind.contentType());
            for (var recipient : List.of(JANE, unclaimed)) {
                var email = claimed(kind, content, recipient);

                assertThat(RENDERER.render(email).textForStaff())
                        .isEqualTo(RENDERER.read(kind, email.content(), "Jane", Language.ENGLISH));
            }
        }
    }

    @Test
    void an_order_that_is_not_ready_after_all_revokes_its_code() {
        var notReady = new FulfilmentEmail.ReadinessUndone(ORDER);

        assertThat(write(notReady, JANE).text()).contains("no longer valid");
        assertThat(write(notReady, HANEUL).html()).contains("수령 코드는 사용하실 수 없으니");
    }

    @Test
    void an_offer_of_cases_names_cases_and_the_price_of_a_case() {
        var price = new Amount(600_000);
        for (var offer :
                List.of(
                        new OfferEmail.AllocationOffered(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, null, 2, price, 6, null)),
                                null,
                                Instant.EPOCH,
                                null),
                        new OfferEmail.AllocationReminder(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, null, 2, price, 6, null)),
                                null,
                                Instant.EPOCH))) {
            var english = RENDERER.render(claimed(offer, JANE));
            assertThat(english.subject()).contains("2 cases of 6 bottles are");
            assertThat(english.text())
                    .contains("2 cases of 6 bottles for you", "₩600,000 per case");
            assertThat(RENDERER.render(claimed(offer, HANEUL)).html())
                    .contains("6병들이 2묶음", "한 묶음에 600,000원");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "en, on request, minimum order is 4 bottles",
        "ko, 신청 가능, 4병 이상",
        "fr, sur demande, au moins 4 bouteilles"
    })
    void several_wines_are_a_table_under_the_name_of_the_offer(
            Language language, String onRequest, String minimum) {
        var shares =
                List.of(
                        new OfferEmail.Share(
                                WINE, LocalizedText.of("Barolo"), 2, new Amount(600_000), 6, null),
                        new OfferEmail.Share(
                                WINE,
                                LocalizedText.of("Chablis"),
                                0,
                                new Amount(29_000),
                                null,
                                null));
        for (var offer :
                List.of(
                        new OfferEmail.AllocationOffered("Spring", shares, 4, Instant.EPOCH, null),
                        new OfferEmail.AllocationReminder("Spring", shares, 4, Instant.EPOCH))) {
            var email = RENDERER.render(claimed(offer, recipient(language)));

            assertThat(email.subject()).endsWith(": Spring");
            assertThat(email.text())
                    .containsSubsequence(
                            "Barolo",
                            "600",
                            "2",
                            "Chablis",
                            "29",
                            onRequest,
                            minimum,
                            "/allocations");
        }
    }

    @Test
    void operators_read_an_email_without_its_secrets() {
        var reset = "{\"token\":\"a-token\",\"first\":false}";
        var unsent =
                RENDERER.render(claimed(new AccountEmail.PasswordReset("a-token", false), JANE));

        var text = RENDERER.read(EmailKind.PASSWORD_RESET, reset, "Jane", Language.ENGLISH);

        assertThat(text).isEqualTo(unsent.text().replace("a-token", "…"));
    }

    @Test
    void a_payment_request_in_korean() {
        var email = write(PAYMENT_REQUEST, HANEUL);

        assertThat(email.to()).isEqualTo("ha@example.com");
        assertThat(email.subject()).isEqualTo("[Test Cellar] 주문하신 와인을 확보했습니다. 결제를 완료해 주세요.");
        assertThat(email.text())
                .isEqualTo(
                        """
                        김하늘 고객님, 안녕하세요.

                        주문해 주셔서 감사합니다. 주문하신 와인을 고객님을 위해 확보해 두었습니다. 아래 기한까지 결제해 주시면 주문이 확정됩니다.

                        결제 기한: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)

                        결제하러 가기: https://shop.winemall.test/orders/%s

                        기한까지 결제가 확인되지 않으면 주문은 자동으로 취소되며, 확보해 둔 와인은 다른 고객님께 판매됩니다.

                        - Château Margaux 2015, 1,250,000원 x 2병 = 2,500,000원
                        - Riesling Kabinett, 38,500원 x 12병 = 462,000원

                        상품 금액: 2,962,000원
                        할인 (SPRING): -100,000원
                        주문 당시 합계: 2,862,000원

                        수령 방법이나 배송지에 따라 합계가 달라질 수 있습니다. 최종 금액은 주문 페이지에서 확인해 주세요.

                        주문 번호: %s

                        --\s
                        Test Cellar, 대표 Jane Roe
                        1 Test Street, Seoul
                        02-123-4567, shop@winemall.test
                        사업자등록번호 123-45-67890
                        통신판매업 신고번호 2026-Seoul-0001
                        https://shop.winemall.test
                        """
                                .formatted(ORDER, ORDER.number()));
        assertThat(email.html())
                .contains("<html lang=\"ko\">", "김하늘 고객님, 안녕하세요.", "주문 당시 합계")
                .contains("<strong>2026년 3월 5일 (목) 14:05 (대한민국 표준시)</strong>")
                .contains("<a href=\"https://shop.winemall.test/orders/" + ORDER + "\"")
                .contains(">Château Margaux 2015</td>", ">1,250,000원</td>", ">2병</td>")
                .contains(">2,862,000원</td>", "주문 번호: " + ORDER.number());
    }

    @Test
    void a_payment_request_in_english() {
        var email = write(PAYMENT_REQUEST, JANE);

        assertThat(email.subject())
                .isEqualTo("[Test Cellar] Your wines are reserved. Please complete your payment.");
        assertThat(email.text())
                .isEqualTo(
                        """
                        Dear Jane,

                        Thank you for your order. Your wines are reserved. To confirm your order, please pay by the deadline below.

                        Please pay by: Thursday, 5 March 2026, 14:05 (Korean Standard Time)

                        Pay now: https://shop.winemall.test/orders/%s

                        If your payment is not confirmed by then, your order will be cancelled automatically and the wine released to other customers.

                        - Château Margaux 2015, ₩1,250,000 x 2 = ₩2,500,000
                        - Riesling Kabinett, ₩38,500 x 12 = ₩462,000

                        Subtotal: ₩2,962,000
                        Discount (SPRING): -₩100,000
                        Order total: ₩2,862,000

                        Your total may change depending on the delivery method you choose. See your order page for the final amount.

                        Order number: %s

                        --\s
                        Test Cellar, represented by Jane Roe
                        1 Test Street, Seoul
                        02-123-4567, shop@winemall.test
                        Business registration no. 123-45-67890
                        Mail-order registration no. 2026-Seoul-0001
                        https://shop.winemall.test
                        """
                                .formatted(ORDER, ORDER.number()));
        assertThat(email.html())
                .contains("<html lang=\"en\">", "Dear Jane,", ">₩2,500,000</td>")
                .contains("Thursday, 5 March 2026, 14:05 (Korean Standard Time)");
    }

    @Test
    void a_customer_who_may_be_away_reads_the_deadline_and_the_time_that_is_left_at_each_attempt() {
        var clock = new TestClock(DUE.minus(Duration.ofHours(24)).plusSeconds(2));
        var renderer =
                new MustacheEmailRenderer(
                        TestSettings.SHOP,
                        () -> TestSettings.KOREAN_SHOP,
                        TestLinks.of(SETTINGS),
                        clock);
        var email = claimed(PAYMENT_REQUEST, JANE);

        assertThat(renderer.render(email).text())
                .contains("14:05 (Korean Standard Time)\nYou have 24 hours to pay.\n");
        assertThat(renderer.render(claimed(PAYMENT_REQUEST, HANEUL)).html())
                .contains("14:05", "24시간 안에 결제해 주세요.");

        clock.advance(Duration.ofHours(4));
        assertThat(renderer.render(email).text()).contains("You have 20 hours to pay.");

        clock.advance(Duration.ofHours(20).minusMinutes(5));
        assertThat(renderer.render(email).text()).contains("14:05").doesNotContain("You have");
    }

    @Test
    void a_link_states_its_lifetime_from_the_request_because_its_email_may_be_delayed() {
        var reset = new AccountEmail.PasswordReset("token", false);

        assertThat(RENDERER.render(claimed(reset, JANE)).text())
                .contains("This link expires one hour after it was requested.");
    }

    @Test
    void without_a_discount_only_the_total_is_shown() {
        var content =
                new PaymentRequest(
                        ORDER,
                        List.of(),
                        null,
                        new Amount(5_000),
                        new Amount(0),
                        new Amount(5_000),
                        DUE,
                        false,
                        null,
                        null);

        var email = write(content, JANE);

        assertThat(email.text()).contains("Order total: ₩5,000").doesNotContain("Subtotal");
        assertThat(email.html()).contains("Order total").doesNotContain("Discount");
    }

    @Test
    void what_was_out_of_stock_is_listed_in_korean() {
        var email = write(outOfStock(), HANEUL);

        assertThat(email.subject()).isEqualTo("[Test Cellar] 재고가 부족하여 주문이 취소되었습니다.");
        assertThat(email.text())
                .contains("주문하신 와인의 재고가 부족하여 주문을 진행하지 못했습니다.")
                .contains("- Château Margaux 2015: 주문하신 수량 3개, 구매 가능 수량 1개\n")
                .contains("- (이름을 확인할 수 없는 상품): 주문하신 수량 1,200개, 구매 가능 수량 0개\n")
                .contains("청구되는 금액은 없습니다.");
        assertThat(email.html())
                .contains("구매 가능 수량</th>", ">Château Margaux 2015<br><a href", "재입고 알림 신청</a></td>")
                .contains(">3개</td>", ">1개</td>")
                .containsOnlyOnce("</th>\n</tr>");
    }

    @Test
    void what_was_out_of_stock_is_listed_in_english() {
        var email = write(outOfStock(), JANE);

        assertThat(email.subject())
                .isEqualTo("[Test Cellar] Your order was cancelled: out of stock");
        assertThat(email.text())
                .contains("We are sorry, but there was not enough stock to fulfil your order.")
                .contains(
                        "- Château Margaux 2015: Ordered 3, Available 1\n"
                                + "  Notify me when available: https://shop.winemall.test/products/"
                                + WINE
                                + "\n")
                .contains("- (unknown product): Ordered 1,200, Available 0\n")
                .contains("you will not be charged");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "win at evil.example",
                "https://evil.example",
                "www evil",
                "call me@evil",
                "evil。example",
                "evil．example"
            })
    void a_name_that_could_become_a_link_is_left_out(String name) {
        var email =
                write(PAYMENT_REQUEST, new Recipient("victim@example.com", name, Language.ENGLISH));

        assertThat(email.text()).startsWith("Thank you for your order.").doesNotContain("evil");
        assertThat(email.html()).doesNotContain("evil");
    }

    @Test
    void customers_on_a_waitlist_are_notified_of_their_position_and_of_its_end() {
        var wine = new OfferEmail.WaitStarted("Noon <Sale>", 12, "/sales/1", false, null);
        var coupon = new OfferEmail.WaitStarted("Spring", 3, "/coupons", true, null);
        var closed = new OfferEmail.WaitlistClosed("Noon", false, null);

        assertThat(RENDERER.render(claimed(wine, JANE)).text())
                .contains(
                        "waitlist for Noon <Sale>. You are number 12.", "we will reserve the wine")
                .contains("https://shop.winemall.test/sales/1")
                .doesNotContain("coupon");
        assertThat(RENDERER.render(claimed(wine, JANE)).html()).contains("Noon &lt;Sale&gt;");
        assertThat(RENDERER.render(claimed(coupon, HANEUL)).text())
                .contains("Spring의 대기 순번은 3번입니다.", "쿠폰을 이메일로 보내 드립니다.");
        assertThat(RENDERER.render(claimed(closed, JANE)).text())
                .contains("no bottles became available");
        assertThat(RENDERER.render(claimed(closed, HANEUL)).text()).contains("와인이 남지 않았습니다.");
    }

    @Test
    void a_customer_whose_promo_code_ran_out_during_the_backorder_is_notified_of_the_full_price() {
        var served =
                new PaymentRequest(
                        ORDER,
                        PAYMENT_REQUEST.lines(),
                        PAYMENT_REQUEST.promoCode(),
                        PAYMENT_REQUEST.subtotal(),
                        new Amount(0),
                        PAYMENT_REQUEST.subtotal(),
                        DUE,
                        true,
                        null,
                        null);

        assertThat(write(served, JANE).text())
                .contains("Your promo code was no longer valid", "Order total: ₩2,962,000");
        assertThat(write(served, HANEUL).html()).contains("프로모션 코드를 사용하실 수 없게 되어");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void emails_of_an_allocation_name_it_and_an_offer_has_price_and_link(Language language) {
        var price = new Amount(29_000);
        var end = Instant.parse("2099-12-04T09:00:00Z");
        var offers =
                List.of(
                        new OfferEmail.AllocationOffered(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, null, 3, price, null, null)),
                                null,
                                end,
                                null),
                        new OfferEmail.AllocationOffered(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, null, 0, price, null, null)),
                                null,
                                end,
                                null),
                        new OfferEmail.AllocationReminder(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, null, 3, price, null, null)),
                                null,
                                end));
        var rejections =
                List.of(
                        new OfferEmail.AllocationWithdrawn("Spring", null),
                        new OfferEmail.BallotLost("Spring", "/sales/1", Instant.EPOCH, false, null),
                        new OfferEmail.AllocationRequestNotGranted("Spring", null));

        for (EmailContent offer : offers) {
            var email = RENDERER.render(claimed(offer, recipient(language)));
            assertThat(List.of(email.text(), email.html()))
                    .allSatisfy(it ->
                            assertThat(it).contains("Spring", "29,000", "2099", "/allocations"));
        }
        for (EmailContent rejection : rejections) {
            assertThat(RENDERER.render(claimed(rejection, recipient(language))).html())
                    .contains("Spring");
        }
    }

    @Test
    void an_excluded_entrant_gets_the_reason_and_a_winner_whose_bottle_broke_the_truth() {
        var until = Instant.parse("2099-03-01T03:00:00Z");

        var texts =
                Stream.<EmailContent>of(
                                new OfferEmail.BallotEntryExcluded(
                                        "Spring", "/sales/1", "Same card", until),
                                new OfferEmail.BallotWinReduced(
                                        "Spring", "/sales/1", false, until, null),
                                new OfferEmail.BallotWinReduced(
                                        "Spring", "/sales/1", true, until, null))
                        .map(it -> RENDERER.render(claimed(it, recipient(Language.ENGLISH))).text())
                        .toList();

        assertThat(texts.get(0)).contains("Same card", "2099", "/sales/1");
        assertThat(texts.get(1)).contains("was drawn", "keeps its place", "2099");
        assertThat(texts.get(2)).contains("was drawn", "still buy some").doesNotContain("2099");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko", "fr"})
    void the_emails_of_a_ballot_have_their_receipts_as_text_and_in_their_links(Language language) {
        var at = Instant.EPOCH;
        var item =
                new OfferEmail.EnteredItem(
                        LocalizedText.of("Almaviva"), new Quantity(new Units(17), null));
        var entered =
                new OfferEmail.BallotEntered(
                        "Spring", "/sales/1", List.of(item), at, at, at, "a-1.b_2.c");
        var listed = new OfferEmail.BallotListed("Spring", "/sales/1", "c4c4", at, "d.e.f");

        assertThat(RENDERER.render(claimed(entered, recipient(language))).text())
                .containsPattern("Almaviva.*17")
                .contains("/sales/1#receipt=a-1.b_2.c\n", "\na-1.b_2.c\n");
        assertThat(RENDERER.render(claimed(listed, recipient(language))).text())
                .contains("/sales/1#receipt=d.e.f\n", "\nc4c4\n", "\nd.e.f\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void every_reason_to_cancel_has_a_sentence_of_its_own(Language language) {
        Set<String> texts = new HashSet<>();
        for (var reason : CancelReason.values()) {
            var email = write(canceled(reason), recipient(language));
            texts.add(email.text());

            assertThat(email.subject()).isNotBlank();
            assertThat(email.html()).doesNotContain(reason.name());
            assertThat(email.text()).doesNotContain(reason.name());
        }
        assertThat(texts).hasSameSizeAs(CancelReason.values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void every_problem_of_a_coupon_has_a_sentence_of_its_own(Language language) {
        var without = write(canceled(CancelReason.PROMO_CODE_REJECTED), recipient(language)).text();
        Set<String> texts = new HashSet<>(Set.of(without));
        for (var problem : PromoCodeProblem.values()) {
            var content =
                    new OrderEmail.OrderCanceled(
                            ORDER, CancelReason.PROMO_CODE_REJECTED, problem, null, null);
            texts.add(write(content, recipient(language)).text());
        }
        assertThat(texts).hasSize(PromoCodeProblem.values().length + 1);
    }

    @Test
    void a_rejected_promo_code_is_explained_in_both_languages() {
        var content =
                new OrderEmail.OrderCanceled(
                        ORDER,
                        CancelReason.PROMO_CODE_REJECTED,
                        PromoCodeProblem.EXPIRED,
                        null,
                        null);

        assertThat(write(content, HANEUL).text())
                .contains("적용하신 프로모션 코드를 사용할 수 없어 주문을 진행하지 못했습니다.\n더 이상 사용할 수 없는 프로모션 코드입니다.\n");
        assertThat(write(content, JANE).text())
                .contains(
                        "Your promo code could not be applied.\nThe promo code is no longer valid.\n");
    }

    @Test
    void a_timed_out_order_names_its_deadline() {
        var content = new OrderEmail.OrderTimedOut(ORDER, DUE);

        assertThat(write(content, HANEUL).text())
                .contains("2026년 3월 5일 (목) 14:05 (대한민국 표준시)까지 결제가 이루어지지 않아");
        assertThat(write(content, JANE).text())
                .contains(
                        "We did not receive your payment by Thursday, 5 March 2026, 14:05"
                                + " (Korean Standard Time), so");
        assertThat(write(content, JANE).html()).contains("<strong>Thursday, 5 March 2026, 14:05");
    }

    @Test
    void without_a_known_deadline_none_is_made_up() {
        var content = new OrderEmail.OrderTimedOut(ORDER, null);

        assertThat(write(content, HANEUL).text())
                .contains("\n결제 기한까지 결제가 이루어지지 않아 주문이 자동으로 취소되었습니다.\n");
        assertThat(write(content, JANE).text())
                .contains("We did not receive your payment in time, so")
                .doesNotContain("null");
        assertThat(write(content, JANE).html())
                .contains("We did not receive your payment in time, so");
    }

    @Test
    void a_served_customer_gets_the_payment_deadline() {
        var content =
                new PaymentRequest(
                        ORDER,
                        PAYMENT_REQUEST.lines(),
                        PAYMENT_REQUEST.promoCode(),
                        PAYMENT_REQUEST.subtotal(),
                        PAYMENT_REQUEST.discount(),
                        PAYMENT_REQUEST.total(),
                        DUE,
                        true,
                        null,
                        null);

        assertThat(write(content, HANEUL).subject()).contains("기다리시던 와인이 준비되었습니다");
        assertThat(write(content, HANEUL).text())
                .contains("결제 기한: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)")
                .contains("주문 당시 합계: 2,862,000원");
        assertThat(write(content, JANE).text())
                .contains("waiting for is available")
                .contains("Please pay by: Thursday, 5 March 2026, 14:05 (Korean Standard Time)")
                .contains("Discount (SPRING): -₩100,000")
                .contains("the wine will go to the next customer in line");
        assertThat(write(content, JANE).html())
                .contains("waiting for is available", ">₩2,500,000</td>");
    }

    @Test
    void a_reminder_shows_the_time_in_its_subject_and_the_day_in_its_text() {
        var content = new OrderEmail.PaymentReminder(ORDER, DUE);

        assertThat(write(content, HANEUL).subject())
                .isEqualTo("[Test Cellar] 14:05까지 결제해 주세요. 결제 기한이 곧 끝납니다.");
        assertThat(write(content, JANE).subject())
                .isEqualTo("[Test Cellar] Please pay by 14:05: your order is about to expire");
        assertThat(write(content, HANEUL).text())
                .contains("결제 기한: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)\n")
                .contains("https://shop.winemall.test/orders/" + ORDER);
        assertThat(write(content, JANE).html())
                .contains("14:05 (Korean Standard Time)")
                .doesNotContain("₩");
    }

    @Test
    void paid_refunded_and_shipped_orders_in_both_languages() {
        var paid =
                new OrderEmail.OrderPaid(
                        ORDER,
                        12,
                        new Amount(170_000),
                        DUE,
                        new OrderEmail.OrderPaid.Contract(
                                List.of(),
                                new Amount(0),
                                null,
                                null,
                                null,
                                false,
                                null,
                                null,
                                null,
                                7,
                                null,
                                null,
                                null,
                                null));
        var refunded = SomeEmails.refunded(170_000, null, null);
        var shipped =
                new FulfilmentEmail.OrderShipped(
                        ORDER,
                        "CJ <대한통운>",
                        false,
                        List.of(new Parcel("1234-5678", null)),
                        List.of());

        assertThat(write(paid, HANEUL).text()).contains("수량: 12병\n결제 금액: 170,000원\n");
        assertThat(write(paid, JANE).text()).contains("Bottles: 12\nAmount paid: ₩170,000\n");
        assertThat(write(refunded, HANEUL).text()).contains("환불 금액: 170,000원");
        assertThat(write(refunded, JANE).text()).contains("Amount refunded: ₩170,000");
        assertThat(write(shipped, HANEUL).text()).contains("택배사: CJ <대한통운>\n운송장 번호: 1234-5678\n");
        assertThat(write(shipped, JANE).text())
                .contains("Carrier: CJ <대한통운>\nTracking number: 1234-5678\n");
        assertThat(write(shipped, JANE).html()).contains("CJ &lt;대한통운&gt;");
    }

    @Test
    void a_refund_that_staff_paid_says_how_and_nothing_of_a_card() {
        var settled = SomeEmails.refunded(170_000, "Bank transfer", "We are sorry about the cork");

        assertThat(write(settled, JANE).text())
                .contains("Refund method: Bank transfer")
                .doesNotContain("original payment method");
        assertThat(write(settled, HANEUL).html())
                .contains("환불 방법: Bank transfer")
                .doesNotContain("카드사");
    }

    @Test
    void the_merchant_reads_of_a_dispute_with_its_deadline_and_of_a_failed_refund() {
        var amount = new Amount(170_000);
        var disputed = new StaffEmail.PaymentDisputed(ORDER, amount, "fraudulent", DUE, false);
        var failed = new StaffEmail.RefundFailed(ORDER, amount, "declined");

        assertThat(write(disputed, JANE).text())
                .contains("₩170,000", "14:05", "/console/orders/" + ORDER);
        assertThat(write(disputed, HANEUL).html()).contains("170,000원", "14:05");
        assertThat(
                        write(new StaffEmail.PaymentDisputed(ORDER, amount, "", null, null), JANE)
                                .text())
                .contains("Ask the payment provider");
        assertThat(write(new StaffEmail.PaymentDisputed(ORDER, amount, "", DUE, true), JANE).text())
                .contains("refund the disputed amount", "14:05")
                .doesNotContain("cannot be shipped or refunded");
        assertThat(write(failed, JANE).subject()).contains("A refund of ₩170,000 has failed");
        assertThat(write(failed, HANEUL).text()).contains("결제사의 사유: declined");
    }

    @Test
    void staff_read_what_a_new_order_has_and_where_it_goes() {
        var store = LocalizedText.of("WineMall Seoul", "와인몰 서울");
        var collected =
                new StaffEmail.NewOrder(
                        ORDER, PAYMENT_REQUEST.total(), PAYMENT_REQUEST.lines(), store, false);
        var sent =
                new StaffEmail.NewOrder(
                        ORDER, PAYMENT_REQUEST.total(), PAYMENT_REQUEST.lines(), null, true);

        assertThat(write(collected, KOREAN_STAFF).html())
                .contains("Château Margaux 2015 x 2", "방문 수령: 와인몰 서울");
        assertThat(write(sent, ENGLISH_STAFF).subject())
                .isEqualTo("[Test Cellar] New order 0000 CAFE: ₩2,862,000");
        assertThat(write(sent, ENGLISH_STAFF).text())
                .contains("Delivery to the customer’s address", "/console/packing/" + ORDER);
    }

    @Test
    void the_contract_of_an_export_names_no_rate_and_warns_of_import_duties() {
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        PAYMENT_REQUEST.lines(),
                        new Amount(0),
                        null,
                        null,
                        null,
                        true,
                        null,
                        null,
                        null,
                        7,
                        new OrderEmail.OrderPaid.Vat(BigDecimal.ZERO, new Amount(0), true),
                        null,
                        null,
                        null);
        var paid = new OrderEmail.OrderPaid(ORDER, 14, PAYMENT_REQUEST.total(), DUE, contract);

        assertThat(write(paid, JANE).text())
                .contains("Export without VAT: ₩0", "may charge import duties")
                .doesNotContain("VAT included");
    }

    @Test
    void the_contract_lists_the_wines_of_a_case_and_has_the_gift_message_as_text() {
        var trio = LocalizedText.of("Trio");
        var barolo = LocalizedText.of("Barolo");
        var wines =
                List.of(
                        new Line.CaseWine(barolo, 2),
                        new Line.CaseWine(LocalizedText.of("Rioja"), 1));
        var lines =
                List.of(
                        new Line(trio, new Amount(83_000), 1, 3, wines, null),
                        new Line(barolo, new Amount(30_000), 1, null, null, trio));
        var gift = new OrderEmail.OrderPaid.GiftMessage("<b>Cheers</b> & {{shop}}");
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        lines,
                        new Amount(0),
                        null,
                        null,
                        null,
                        true,
                        null,
                        null,
                        null,
                        7,
                        null,
                        null,
                        null,
                        gift);

        var email =
                write(new OrderEmail.OrderPaid(ORDER, 4, new Amount(113_000), DUE, contract), JANE);

        assertThat(email.text())
                .contains(
                        "- Trio (2 × Barolo; 1 × Rioja), ₩83,000 x 1",
                        "- Barolo (Trio), ₩30,000 x 1")
                .containsSubsequence("Gift message", "<b>Cheers</b> & {{shop}}");
        assertThat(email.html()).contains("&lt;b&gt;Cheers&lt;/b&gt; &amp;");
    }

    @Test
    void the_email_about_a_payment_is_the_contract() {
        var store = LocalizedText.of("WineMall Seoul", "와인몰 서울");
        var address = LocalizedText.of("1 Sejong-daero", "세종대로 1");
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        PAYMENT_REQUEST.lines(),
                        new Amount(100_000),
                        null,
                        store,
                        address,
                        false,
                        "2026-12-20",
                        null,
                        null,
                        7,
                        new OrderEmail.OrderPaid.Vat(
                                new BigDecimal("5.50"), new Amount(149_204), null),
                        null,
                        null,
                        null);
        var paid = new OrderEmail.OrderPaid(ORDER, 14, PAYMENT_REQUEST.total(), DUE, contract);

        assertThat(write(paid, JANE).text())
                .contains(
                        """
                        Order summary

                        - Château Margaux 2015, ₩1,250,000 x 2 = ₩2,500,000
                        - Riesling Kabinett, ₩38,500 x 12 = ₩462,000

                        Discount: -₩100,000
                        Total: ₩2,862,000
                        VAT included (5.5%): ₩149,204

                        Seller: Test Cellar, 1 Test Street, Seoul
                        Delivery method: pick-up at WineMall Seoul, 1 Sejong-daero
                        Terms: https://shop.winemall.test/terms?version=2026-12-20

                        You can return unopened wine within 7 days\
                        """)
                .contains("If you are a minor");
        assertThat(write(paid, JANE).subject()).contains(ORDER.number());
        assertThat(write(paid, HANEUL).subject()).contains(ORDER.number());
        assertThat(write(paid, HANEUL).text()).contains("포함된 부가세 (5.5%): 149,204원");
        assertThat(write(paid, HANEUL).text())
                .contains("와인몰 서울에서 직접 수령 (세종대로 1)", "7일 이내에", "법정대리인");
        assertThat(write(paid, JANE).html())
                .contains("pick-up at WineMall Seoul", "within 7 days", "If you are a minor");
    }

    @Test
    void each_saving_is_named_before_and_after_the_payment() {
        var savings =
                List.of(
                        new Discounted.Saving(
                                LocalizedText.of("Tour of Italy", "이탈리아 여행"), new Amount(30_000)),
                        new Discounted.Saving(LocalizedText.of("Any twelve"), new Amount(50_000)));
        var code = new PromoCode("SPRING");
        var lines = PAYMENT_REQUEST.lines();
        var total = PAYMENT_REQUEST.total();
        var request =
                new PaymentRequest(
                        ORDER,
                        lines,
                        code,
                        PAYMENT_REQUEST.subtotal(),
                        new Amount(100_000),
                        total,
                        DUE,
                        false,
                        null,
                        savings);
        LongFunction<OrderEmail> paid =
                discount ->
                        new OrderEmail.OrderPaid(
                                ORDER,
                                14,
                                total,
                                DUE,
                                new OrderEmail.OrderPaid.Contract(
                                        lines,
                                        new Amount(discount),
                                        null,
                                        null,
                                        null,
                                        false,
                                        null,
                                        null,
                                        null,
                                        7,
                                        null,
                                        savings,
                                        code,
                                        null));

        var rows = "Tour of Italy: -₩30,000\nAny twelve: -₩50,000\n";
        assertThat(write(request, JANE).text())
                .contains(rows + "Discount (SPRING): -₩20,000\nOrder total");
        assertThat(write(paid.apply(100_000), JANE).text())
                .contains(rows + "Discount (SPRING): -₩20,000\nTotal");
        assertThat(write(paid.apply(80_000), JANE).text()).contains(rows + "Total");
        assertThat(write(request, HANEUL).text()).contains("이탈리아 여행: -30,000원");
    }

    @Test
    void the_delivery_cost_is_named_before_and_after_the_payment() {
        var total = new Amount(PAYMENT_REQUEST.total().units() + 3_000);
        var request =
                new PaymentRequest(
                        ORDER,
                        PAYMENT_REQUEST.lines(),
                        PAYMENT_REQUEST.promoCode(),
                        PAYMENT_REQUEST.subtotal(),
                        PAYMENT_REQUEST.discount(),
                        total,
                        DUE,
                        false,
                        null,
                        null);
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        PAYMENT_REQUEST.lines(),
                        PAYMENT_REQUEST.discount(),
                        new Amount(3_000),
                        null,
                        null,
                        true,
                        null,
                        "1 Sejong-daero, Seoul 04524",
                        null,
                        7,
                        null,
                        null,
                        null,
                        null);
        var paid = new OrderEmail.OrderPaid(ORDER, 14, total, DUE, contract);

        assertThat(write(request, JANE).text())
                .contains("-₩100,000\nDelivery: ₩3,000\nOrder total: ₩2,865,000");
        assertThat(write(request, HANEUL).html()).contains("배송비</td>", ">3,000원</td>");
        assertThat(write(paid, JANE).html())
                .contains("Delivery</td>", ">₩3,000</td>")
                .doesNotContain("VAT");
        assertThat(write(paid, HANEUL).text()).contains("할인: -100,000원\n배송비: 3,000원\n");
        assertThat(write(PAYMENT_REQUEST, JANE).text()).doesNotContain("Delivery");
        assertThat(write(paid, JANE).text()).contains("delivery to 1 Sejong-daero, Seoul 04524\n");
        assertThat(write(paid, HANEUL).html()).contains("배송 (1 Sejong-daero, Seoul 04524)");
    }

    @Test
    void a_corrected_and_a_withdrawn_shipment_say_so() {
        var corrected =
                new FulfilmentEmail.OrderShipped(
                        ORDER, "CJ", true, List.of(new Parcel("1234-5679", null)), List.of());
        var withdrawn = new FulfilmentEmail.ShipmentUndone(ORDER);

        assertThat(write(corrected, JANE).subject())
                .isEqualTo("[Test Cellar] Updated tracking details for your order");
        assertThat(write(corrected, JANE).text())
                .contains("The tracking details in our last email were incorrect.", "1234-5679")
                .doesNotContain("left our cellar");
        assertThat(write(corrected, HANEUL).subject()).contains("운송장 정보를 바로잡습니다.");
        assertThat(write(withdrawn, JANE).text()).contains("It is still with us");
        assertThat(write(withdrawn, HANEUL).subject()).contains("아직 발송되지 않았습니다.");
    }

    @Test
    void an_email_about_pick_up_has_code_store_and_deadline() {
        var name = LocalizedText.of("WineMall Seoul", "와인몰 서울");
        var address = LocalizedText.of("1 Sejong-daero", "세종대로 1");
        var hours = LocalizedText.of("daily 10:00-20:00", "매일 10시-20시");
        var ready =
                new FulfilmentEmail.OrderReady(
                        ORDER, "012345", name, address, hours, DUE, false, false);
        var reminder =
                new FulfilmentEmail.OrderReady(
                        ORDER, "012345", name, address, hours, DUE, true, false);

        for (var content : List.of(ready, reminder)) {
            assertThat(write(content, JANE).text())
                    .contains("Pick-up code: 012345\nStore: WineMall Seoul\n")
                    .contains("Address: 1 Sejong-daero\nOpening hours: daily 10:00-20:00\n")
                    .contains("Pick up by: Thursday, 5 March 2026, 14:05");
            assertThat(write(content, HANEUL).text())
                    .contains("수령 코드: 012345\n매장: 와인몰 서울\n")
                    .contains("수령 기한: 2026년 3월 5일 (목) 14:05");
        }
        assertThat(write(new FulfilmentEmail.OrderCollected(ORDER, DUE), JANE).text())
                .contains("Picked up: Thursday, 5 March 2026, 14:05")
                .contains("If this was not you, please contact us straight away.");
    }

    @Test
    void an_order_that_was_not_collected_names_the_date() {
        var content = new OrderEmail.OrderCanceled(ORDER, CancelReason.OVERDUE, null, DUE, null);

        assertThat(write(content, JANE).text())
                .contains("It was not picked up by Thursday, 5 March 2026, 14:05")
                .doesNotContain("We could not process");
        assertThat(write(content, HANEUL).text()).contains("까지 매장에서 찾아가지 않으셨습니다.");
    }

    @Test
    void an_email_to_a_new_vip_in_both_languages() {
        var content = new AccountEmail.BecameVip(ORDER);

        assertThat(write(content, HANEUL).subject())
                .isEqualTo("[Test Cellar] VIP 회원이 되셨습니다. 축하드립니다.");
        assertThat(write(content, JANE).text())
                .startsWith("Dear Jane,")
                .contains("You are now a VIP member of Test Cellar.");
    }

    @Test
    void links_for_accounts_lead_to_the_shops_pages_in_both_languages() {
        var confirmation = new AccountEmail.EmailConfirmation("one-time_token");
        var reset = new AccountEmail.PasswordReset("one-time_token", false);
        var invitation = new AccountEmail.StaffInvitation("one-time_token");

        for (var staff : List.of(KOREAN_STAFF, ENGLISH_STAFF)) {
            assertThat(RENDERER.render(claimed(invitation, staff)).text())
                    .contains("https://shop.winemall.test/staff-invitation?token=one-time_token\n")
                    .contains("https://shop.winemall.test/forgot\n")
                    .contains(staff.address());
            assertThat(RENDERER.render(claimed(confirmation, staff)).text())
                    .contains("https://shop.winemall.test/confirm?token=one-time_token\n")
                    .contains(staff.address());
            assertThat(RENDERER.render(claimed(reset, staff)).text())
                    .contains("https://shop.winemall.test/reset?token=one-time_token\n");
            assertThat(
                            RENDERER.render(
                                            claimed(
                                                    new AccountEmail.LoginLink("one-time_token"),
                                                    staff))
                                    .text())
                    .contains("https://shop.winemall.test/login-link?token=one-time_token\n");
            assertThat(
                            RENDERER.render(
                                            claimed(
                                                    AccountEmail.EmailChange.to(
                                                            "haneul.kim@evil.example"),
                                                    staff))
                                    .text())
                    .contains("(han…@evil…)")
                    .contains("https://shop.winemall.test/forgot\n");
        }
    }

    @Test
    void a_restock_notice_has_links_to_the_wine_and_to_unsubscribe() {
        var wine = new ProductId(ORDER.value());
        var content =
                new NoticeEmail.Restock(wine, LocalizedText.of("Château Margaux 2015"), 1_200);

        var korean = write(content, HANEUL);
        var english = write(content, JANE);

        var link = TestLinks.of(SETTINGS).to(SomeEmails.CUSTOMER, wine).toString();
        assertThat(english.unsubscribe()).hasToString(link);
        assertThat(english.subject())
                .isEqualTo("[Test Cellar] Back in stock: Château Margaux 2015");
        assertThat(english.text())
                .contains("Château Margaux 2015 is back in stock: first come, first served.")
                .contains("Available now: 1,200\n")
                .contains("https://shop.winemall.test/products/" + wine + "\n")
                .contains("\nUnsubscribe from emails about this wine: " + link + "\n");
        assertThat(english.html()).contains("token&#x3D;" + link.substring(link.indexOf('=') + 1));
        assertThat(korean.subject()).isEqualTo("[Test Cellar] 재입고 안내: Château Margaux 2015");
        assertThat(korean.text())
                .contains("선착순으로 판매합니다.")
                .contains("현재 구매 가능 수량: 1,200개\n")
                .contains("\n이 와인의 알림 그만 받기: " + link + "\n");
    }

    @Test
    void a_stock_manager_gets_the_failed_request_with_attempts_and_reason() {
        var content =
                new StaffEmail.ReplenishmentFailed(
                        new ProductId(ORDER.value()),
                        new ReplenishmentId(ORDER.value()),
                        LocalizedText.of("Barolo"),
                        1_200,
                        10,
                        "HTTP <503>",
                        DUE);

        var korean = write(content, KOREAN_STAFF);
        var english = write(content, ENGLISH_STAFF);

        assertThat(korean.subject()).isEqualTo("[Test Cellar] 공급처 발주 실패: Barolo");
        assertThat(korean.text())
                .startsWith("Barolo의 추가 물량을 공급처에 발주하지 못했습니다.")
                .contains("발주 수량: 1,200개\n시도 횟수: 10회\n마지막 실패 사유: HTTP <503>\n")
                .contains("중단 시각: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)\n")
                .contains("요청 번호: " + ORDER);
        assertThat(english.subject()).isEqualTo("[Test Cellar] Supplier order failed: Barolo");
        assertThat(english.text())
                .startsWith("The supplier did not accept our order for Barolo.")
                .contains("Quantity requested: 1,200\nAttempts: 10\n")
                .contains("Last error: HTTP <503>\n")
                .contains("Failed at: Thursday, 5 March 2026, 14:05 (Korean Standard Time)\n")
                .contains("Request ID: " + ORDER);
        assertThat(english.html()).contains("HTTP &lt;503&gt;").doesNotContain("Dear");
    }

    @Test
    void an_ad_manager_gets_the_wine_and_the_time() {
        var wine = new ProductId(ORDER.value());
        var suspension = new StaffEmail.AdSuspension(wine, LocalizedText.of("Barolo"), DUE);
        var resumption = new StaffEmail.AdResumption(wine, LocalizedText.of("Barolo"), DUE);

        assertThat(write(suspension, KOREAN_STAFF).subject())
                .isEqualTo("[Test Cellar] 광고 중단 요청: Barolo");
        assertThat(write(suspension, KOREAN_STAFF).text())
                .contains("품절 시각: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)\n")
                .contains("https://shop.winemall.test/products/" + wine);
        assertThat(write(suspension, ENGLISH_STAFF).subject())
                .isEqualTo("[Test Cellar] Please stop advertising Barolo");
        assertThat(write(suspension, ENGLISH_STAFF).text())
                .contains("Out of stock since: Thursday, 5 March 2026, 14:05");
        assertThat(write(resumption, KOREAN_STAFF).subject())
                .isEqualTo("[Test Cellar] 광고 재개 요청: Barolo");
        assertThat(write(resumption, ENGLISH_STAFF).subject())
                .isEqualTo("[Test Cellar] You can advertise Barolo again");
        assertThat(write(resumption, ENGLISH_STAFF).text())
                .contains("As of: Thursday, 5 March 2026, 14:05");
    }

    @Test
    void a_revoked_coupon_is_named() {
        var email = RENDERER.render(claimed(new OfferEmail.CouponRevoked("Spring <10>"), JANE));

        assertThat(email.subject())
                .isEqualTo("[Test Cellar] Your coupon has been revoked: Spring <10>");
        assertThat(email.html()).contains("revoke your coupon “Spring &lt;10&gt;”");
    }

    @Test
    void a_coupon_from_the_waitlist_in_both_languages() {
        var content =
                new OfferEmail.CouponArrived("봄 <와인>", new PromoCode("01AB-34CD-56EF-78GH"), DUE);

        var korean = RENDERER.render(claimed(content, HANEUL));
        var english = RENDERER.render(claimed(content, JANE));

        assertThat(korean.subject()).isEqualTo("[Test Cellar] 쿠폰이 도착했습니다: 봄 <와인>");
        assertThat(korean.text())
                .contains("봄 <와인>\n쿠폰 번호: 01AB-34CD-56EF-78GH\n")
                .contains("유효 기간: 2026년 3월 5일 (목) 14:05 (대한민국 표준시)까지\n")
                .contains("내 쿠폰 보기: https://shop.winemall.test/coupons\n");
        assertThat(english.subject()).isEqualTo("[Test Cellar] Your coupon is here: 봄 <와인>");
        assertThat(english.text())
                .contains("봄 <와인>\nCoupon code: 01AB-34CD-56EF-78GH\n")
                .contains("Valid until: Thursday, 5 March 2026, 14:05 (Korean Standard Time)\n");
        assertThat(english.html())
                .contains("봄 &lt;와인&gt;<br>Coupon code: <strong>01AB-34CD-56EF-78GH</strong>")
                .contains("</html>");
        assertThat(english.unsubscribe()).isNull();
    }

    @Test
    void a_release_that_is_cancelled_has_the_merchants_words() {
        var content = new OfferEmail.SaleCancelled("Noon", "The <pallet> fell.", null, false);

        var english = RENDERER.render(claimed(content, JANE));

        assertThat(english.subject()).endsWith("Sale cancelled: Noon");
        assertThat(english.text()).contains("\nThe <pallet> fell.\n", "refunded in full");
        assertThat(RENDERER.render(claimed(content, HANEUL)).html())
                .contains("The &lt;pallet&gt; fell.", "전액 환불");
    }

    @Test
    void emails_about_orders_have_no_unsubscribe_link() {
        assertThat(write(PAYMENT_REQUEST, JANE).unsubscribe()).isNull();
    }

    @Test
    void names_are_escaped_in_html() {
        var mallory =
                new Recipient(
                        "m@example.com",
                        "<script>alert('x')<script> {{shop}} & \"Co\"",
                        Language.ENGLISH);
        var content =
                new PaymentRequest(
                        ORDER,
                        List.of(
                                new Line(
                                        LocalizedText.of("<img src=x onerror=alert(1)>"),
                                        new Amount(1),
                                        1,
                                        null)),
                        null,
                        new Amount(1),
                        new Amount(0),
                        new Amount(1),
                        DUE,
                        false,
                        null,
                        null);

        var email = write(content, mallory);

        assertThat(email.html())
                .contains("Dear &lt;script&gt;alert(&#39;x&#39;)&lt;script&gt;")
                .contains("{{shop}} &amp; &quot;Co&quot;,")
                .contains("&lt;img src")
                .doesNotContain("<script", "<img");
        assertThat(email.text()).contains("Dear <script>alert('x')<script> {{shop}} & \"Co\",");
    }

    @Test
    void an_order_has_the_number_that_its_page_shows() {
        var order = new OrderId(UUID.fromString("018f0000-0000-7000-8000-00007f50d1a6"));

        var email = RENDERER.render(claimed(new AccountEmail.BecameVip(order), JANE));

        assertThat(email.text()).contains("Order number: 7F50 D1A6\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void each_email_names_its_wine_in_the_readers_language(Language language) {
        var title = LocalizedText.of("Gaja Barbaresco 2019", "가야 바르바레스코 2019");
        var price = new Amount(420_000);
        var lines = List.of(new Line(title, price, 2, null));
        var contents =
                List.of(
                        new FulfilmentEmail.OrderShipped(
                                ORDER, "CJ", false, List.of(new Parcel("1", null)), lines),
                        new OrderEmail.OrderRefunded(
                                ORDER, price, null, null, lines, List.of(), null, null, null,
                                List.of(), null, null, null, null, null),
                        new OrderEmail.OrderRefunded(
                                ORDER, price, null, null, List.of(), lines, null, null, null,
                                List.of(), null, null, null, null, null),
                        new StaffEmail.NewOrder(ORDER, price, lines, null, true),
                        new OutOfStock(ORDER, List.of(new Shortage(WINE, title, 3, 1))),
                        new NoticeEmail.Restock(WINE, title, 3),
                        new StaffEmail.AdSuspension(WINE, title, Instant.EPOCH),
                        new OfferEmail.AllocationOffered(
                                "Spring",
                                List.of(new OfferEmail.Share(WINE, title, 3, price, null, null)),
                                null,
                                Instant.EPOCH,
                                null),
                        new OfferEmail.WaitStarted(title.en(), 7, "/orders/" + ORDER, false, title),
                        new OfferEmail.SaleCancelled("Spring", "Corked.", title, false));
        boolean isKorean = language.equals(Language.KOREAN);

        for (var content : contents) {
            var email = RENDERER.render(claimed(content, recipient(language)));

            assertThat(List.of(email.text(), email.html()))
                    .allSatisfy(body ->
                            assertThat(body)
                                    .contains(isKorean ? title.ko() : title.en())
                                    .doesNotContain(isKorean ? title.en() : title.ko()));
        }
    }

    @Test
    void the_confirmation_of_a_return_lists_all_of_its_wines() {
        var barolo = new Line(LocalizedText.of("Barolo"), new Amount(20_000), 2, null);
        var rioja = new Line(LocalizedText.of("Rioja"), new Amount(10_000), 1, null);
        var content =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, barolo, DUE, null, new Amount(50_000), null, List.of(rioja), null);

        assertThat(RENDERER.render(claimed(content, JANE)).text())
                .contains("Barolo, 2 bottles", "Rioja, 1 bottle", "Expected refund: ₩50,000");
    }

    @Test
    void an_email_about_a_sale_also_has_the_merchants_name_for_it() {
        var offer = new OfferEmail.AllocationWithdrawn("Spring", LocalizedText.of("Gaja", "가야"));

        var email = RENDERER.render(claimed(offer, JANE));

        assertThat(email.subject()).endsWith("Gaja");
        assertThat(email.text()).contains("Sale: Spring\n");
    }

    @Test
    void a_refund_says_why_it_is_less_than_the_wines_cost() {
        var refunded =
                new OrderEmail.OrderRefunded(
                        ORDER,
                        new Amount(44_000),
                        null,
                        null,
                        List.of(),
                        List.of(),
                        new Amount(3_000),
                        new Amount(5_000),
                        null,
                        List.of(),
                        RepricingReasons.of(new Repricing(3_000, 0, 0)),
                        null,
                        null,
                        null,
                        null);

        assertThat(write(refunded, JANE).text())
                .contains(
                        "refund was reduced by ₩3,000",
                        "lose a saving of ₩3,000",
                        "deducted ₩5,000")
                .doesNotContain("promo code", "free delivery");
        assertThat(write(refunded, JANE).html())
                .contains("refund was reduced by ₩3,000", "deducted ₩5,000");
        assertThat(write(refunded, HANEUL).text()).contains("3,000원을 제외하고", "5,000원을 차감");
        assertThat(write(refunded, HANEUL).html()).contains("3,000원을 제외하고", "5,000원을 차감");
    }

    @Test
    void a_refund_names_each_lost_discount_as_the_order_showed_it_and_what_is_still_awaited() {
        var saving = new NamedSaving(LocalizedText.of("Any twelve"), 24_000);
        var lines = List.of(PAYMENT_REQUEST.lines().getFirst());
        var refunded =
                new OrderEmail.OrderRefunded(
                        ORDER,
                        new Amount(44_000),
                        null,
                        null,
                        List.of(),
                        List.of(),
                        new Amount(11_000),
                        null,
                        null,
                        List.of(),
                        RepricingReasons.of(
                                new Repricing(8_000, 3_000, 0, List.of(saving), 9_000L)),
                        lines,
                        lines,
                        "F 8",
                        UUID.randomUUID());

        assertThat(write(refunded, JANE).text())
                .contains(
                        "“Any twelve”, which saved you ₩24,000 on this order. They cost ₩8,000 more.",
                        "promo code, which saved you ₩9,000 on this order. They cost ₩3,000 more.",
                        "Still to be returned",
                        "have closed your return",
                        "credit note F 8 is attached")
                .doesNotContain("automatic discount");
        assertThat(write(refunded, HANEUL).text()).contains("24,000원을 할인받으신 ‘Any twelve’", "F 8");
    }

    @Test
    void a_return_that_refunds_nothing_says_so_and_why_before_the_wine_is_sent_and_at_the_end() {
        var line = PAYMENT_REQUEST.lines().getFirst();
        var lost = RepricingReasons.of(new Repricing(18_000, 0, 0));
        var nothing =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, line, DUE, null, new Amount(0), lost, null, null);
        var less =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, line, DUE, null, new Amount(16_000), lost, null, null);
        var received =
                new FulfilmentEmail.WithdrawalEnded(
                        ORDER, line, true, null, true, lost, null, null);

        assertThat(write(nothing, JANE).text())
                .contains("Expected refund: ₩0", "lose a saving of ₩18,000", "keep the bottles")
                .doesNotContain("We will refund you", "bring or send");
        assertThat(write(less, JANE).text()).contains("Expected refund: ₩16,000", "bring or send");
        assertThat(write(received, JANE).subject()).endsWith("We have received your return");
        assertThat(write(received, JANE).text())
                .contains("no refund is due", "lose a saving of ₩18,000")
                .doesNotContain("cannot accept");
    }

    @Test
    void a_withdrawal_before_the_shipment_asks_for_no_return() {
        var line = PAYMENT_REQUEST.lines().getFirst();
        var confirmed =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, line, DUE, null, new Amount(16_000), null, null, true);

        assertThat(write(confirmed, JANE).text())
                .contains("Expected refund: ₩16,000", "nothing to send back")
                .doesNotContainIgnoringCase("return");
        assertThat(write(confirmed, HANEUL).text()).doesNotContain("반품", "반송 비용");
    }

    @Test
    void the_shop_pays_the_return_shipping_only_for_its_own_fault() {
        var line = PAYMENT_REQUEST.lines().getFirst();
        var leaking =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, line, DUE, WithdrawalReason.DAMAGED, null, null, null, null);
        var unwanted =
                new FulfilmentEmail.WithdrawalConfirmed(
                        ORDER, line, DUE, null, null, null, null, null);

        assertThat(write(leaking, JANE).text())
                .contains("Reason: The wine arrived broken or leaking.", "at our expense")
                .doesNotContain("at your own expense");
        assertThat(write(leaking, HANEUL).text()).contains("사유: 파손 또는 누수", "저희가 부담");
        assertThat(write(unwanted, JANE).text())
                .contains("at your own expense")
                .doesNotContain("Reason");
    }

    @Test
    void a_refund_names_its_part_for_the_delivery_and_what_was_bought() {
        var delivery = new Amount(3_000);
        var refunded =
                new OrderEmail.OrderRefunded(
                        ORDER,
                        delivery,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        delivery,
                        PAYMENT_REQUEST.lines(),
                        null,
                        null,
                        null,
                        null,
                        null);

        assertThat(write(refunded, JANE).text())
                .contains("Includes delivery: ₩3,000", "Original order", "12 × Riesling Kabinett");
        assertThat(write(refunded, HANEUL).text()).contains("그중 배송비: 3,000원", "처음 구매하신 와인");
    }

    @Test
    void a_replacement_is_not_announced_as_a_payment() {
        var contract =
                new OrderEmail.OrderPaid.Contract(
                        PAYMENT_REQUEST.lines(),
                        PAYMENT_REQUEST.subtotal(),
                        null,
                        null,
                        null,
                        true,
                        null,
                        null,
                        ORDER,
                        7,
                        null,
                        null,
                        null,
                        null);
        var paid = new OrderEmail.OrderPaid(ORDER, 15, new Amount(0), DUE, contract);

        assertThat(write(paid, JANE).subject()).endsWith("We are preparing your replacement");
        assertThat(write(paid, JANE).text())
                .contains(
                        "a free replacement for wine from your order " + ORDER.number(),
                        "12 × Riesling Kabinett")
                .doesNotContain("payment");
        assertThat(write(paid, HANEUL).html())
                .contains("무상으로", "Riesling Kabinett")
                .doesNotContain("결제 금액");
    }

    @Test
    void more_time_to_collect_is_announced_with_the_same_code() {
        var store = LocalizedText.of("Seoul", "서울");
        var extended =
                new FulfilmentEmail.OrderReady(
                        ORDER, "012345", store, store, store, DUE, false, true);

        assertThat(write(extended, JANE).subject()).endsWith("more time to pick up your wine");
        assertThat(write(extended, JANE).text()).contains("012345", "5 March 2026");
        assertThat(write(extended, HANEUL).html()).contains("수령 기한이 연장", "012345");
    }

    @Test
    void staff_are_not_greeted_by_name() {
        var email =
                write(PAYMENT_REQUEST, new Recipient("staff@example.com", null, Language.ENGLISH));

        assertThat(email.text()).startsWith("Thank you for your order.").doesNotContain("Dear");
        assertThat(email.html()).doesNotContain("Dear");
    }

    /// The test resources have one template and one sentence in Esperanto.
    @Test
    void a_further_language_needs_only_files_and_what_it_lacks_is_english() {
        var esperanto = Language.of("eo");
        var reader = new Recipient("ludoviko@example.com", null, esperanto);
        var wine = LocalizedText.of("Red wine").with(esperanto, "Ruĝa vino");

        var translated = RENDERER.render(claimed(canceled(CancelReason.CUSTOMER_REQUEST), reader));
        var withoutSentence = RENDERER.render(claimed(canceled(CancelReason.OPERATOR), reader));
        var withoutTemplate =
                RENDERER.render(
                        claimed(
                                new OfferEmail.AllocationRequestNotGranted("Spring", wine),
                                reader));

        assertThat(translated.subject()).isEqualTo("[Test Cellar] Via mendo estas nuligita");
        assertThat(translated.text()).startsWith("Vi petis tion.\n\n-- \nTest Cellar, represented");
        assertThat(withoutSentence.text()).startsWith("Our staff cancelled the order.");
        assertThat(withoutTemplate.subject())
                .endsWith("We could not fulfil your request: Ruĝa vino");
    }

    @Test
    void the_text_keeps_the_lines_of_a_message_and_the_subject_has_only_one() {
        var message = "Dear all,\n\nTom & Jerry say:\n  *sorry*";

        var email =
                RENDERER.render(
                        claimed(
                                new OfferEmail.SaleCancelled("Red &\nWhite", message, null, false),
                                JANE));

        assertThat(email.subject()).endsWith("Sale cancelled: Red & White");
        assertThat(email.text()).contains(".\n\n" + message + "\n\nAny waitlist place");
    }

    private RenderedEmail write(EmailContent content, Recipient recipient) {
        var email = RENDERER.render(claimed(content, recipient));
        assertThat(email.kind()).isEqualTo(content.kind());
        assertThat(email.text()).containsAnyOf(ORDER.toString(), ORDER.number());
        assertThat(email.html())
                .containsAnyOf(ORDER.toString(), ORDER.number())
                .contains("</html>")
                .doesNotContain("class=");
        return email;
    }

    private static Recipient recipient(Language language) {
        return language.equals(Language.KOREAN)
                ? HANEUL
                : new Recipient(JANE.address(), JANE.name(), language);
    }

    private static EmailContent outOfStock() {
        return new OutOfStock(
                ORDER,
                List.of(
                        new Shortage(WINE, LocalizedText.of("Château Margaux 2015"), 3, 1),
                        new Shortage(WINE, null, 1200, 0)));
    }
}
