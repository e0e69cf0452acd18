package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.DUE;
import static com.winemall.notification.email.SomeEmails.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.Line;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.payment.OnlineMethod;
import com.winemall.settings.sections.PaymentMethods;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OfflinePaymentEmailsTest {

    private static final Amount TOTAL = new Amount(90_000);
    private static final ShopSettings SHOP =
            TestSettings.KOREAN_SHOP.with(
                    new PaymentMethods(
                            List.of(OfferedMethod.toAll(PaymentMethod.TRANSFER)),
                            List.of(OnlineMethod.CARD),
                            Duration.ofDays(3),
                            Duration.ofDays(2),
                            new BankAccount("Hana", "987-654", "Cellar Ltd"),
                            null));
    private static final MustacheEmailRenderer RENDERER =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> SHOP,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    @Test
    void the_emails_about_a_transfer_name_the_account_and_the_deadline_in_each_language() {
        var instructions =
                new OrderEmail.PaymentInstructions(
                        ORDER, true, TOTAL, DUE, null, null, null, null, List.of());
        var reminder = new OrderEmail.OfflinePaymentReminder(ORDER, true, DUE, null, TOTAL);

        for (var language : Languages.all()) {
            assertThat(RENDERER.preview(instructions, language).text())
                    .contains("Hana", "987-654", "Cellar Ltd", "2026");
            assertThat(RENDERER.preview(reminder, language).text()).contains("987-654", "2026");
        }
        assertThat(inEnglish(instructions)).contains("Amount due: ₩90,000", "Reference: 0000 CAFE");
    }

    @Test
    void the_instructions_for_the_pickup_have_the_wines_the_code_and_the_store_but_no_account() {
        var instructions =
                new OrderEmail.PaymentInstructions(
                        ORDER,
                        false,
                        TOTAL,
                        DUE,
                        "012345",
                        LocalizedText.of("Haeundae"),
                        LocalizedText.of("Busan"),
                        LocalizedText.of("12-20"),
                        List.of(
                                new Line(
                                        LocalizedText.of("Chablis"), new Amount(45_000), 2, null)));

        for (var language : Languages.all()) {
            assertThat(RENDERER.preview(instructions, language).text())
                    .contains("012345", "Haeundae", "Busan", "12-20", "2 × Chablis")
                    .doesNotContain("987-654");
        }
    }

    @Test
    void only_a_request_for_a_transfer_waits_while_the_account_is_suspended() {
        var suspended =
                SHOP.with(
                        SectionBuilder.from(SHOP.paymentMethods())
                                .set("accountSuspended", true)
                                .build());
        var transfer = new OrderEmail.OfflinePaymentReminder(ORDER, true, DUE, null, TOTAL);
        var atPickup = new OrderEmail.OfflinePaymentReminder(ORDER, false, DUE, "012345", TOTAL);

        assertThat(Transfer.isSuspendedFor(transfer, suspended)).isTrue();
        assertThat(Transfer.isSuspendedFor(atPickup, suspended)).isFalse();
        assertThat(Transfer.isSuspendedFor(transfer, SHOP)).isFalse();
    }

    @Test
    void an_unexpected_amount_says_who_owes_the_difference() {
        var difference = new Amount(5_000);

        assertThat(
                        inEnglish(
                                new OrderEmail.OfflinePaymentRecorded(
                                        ORDER, false, false, TOTAL, difference, null, null, null)))
                .contains("We have received your payment of ₩90,000", "Balance due: ₩5,000")
                .doesNotContain("Refund due");
        assertThat(
                        inEnglish(
                                new OrderEmail.OfflinePaymentRecorded(
                                        ORDER, false, false, TOTAL, null, difference, null, null)))
                .contains("Refund due: ₩5,000")
                .doesNotContain("Balance due", "placed a new order");
        assertThat(
                        inEnglish(
                                new OrderEmail.OfflinePaymentRecorded(
                                        ORDER, false, false, TOTAL, null, null, ORDER, null)))
                .contains("Your new order number is " + ORDER.number());
    }

    @Test
    void the_refund_of_a_second_payment_gives_its_reason() {
        assertThat(
                        inEnglish(
                                new OrderEmail.OfflinePaymentRecorded(
                                        ORDER, true, false, TOTAL, null, null, null, true)))
                .contains("We have refunded ₩90,000", "paid twice");
    }

    @Test
    void the_first_email_asks_for_a_choice() {
        assertThat(inEnglish(SomeEmails.PAYMENT_REQUEST))
                .contains("Choose payment method")
                .doesNotContain("Pay now");
    }

    @Test
    void the_reminder_leaves_a_day_and_does_not_follow_the_instructions_at_once() {
        assertThat(
                        Email.Schedule.ofOfflinePaymentReminder(
                                DUE, SHOP.zone(), DUE.minus(Duration.ofDays(3))))
                .contains(new Email.Schedule(DUE.minus(Duration.ofDays(1)), DUE));
        assertThat(
                        Email.Schedule.ofOfflinePaymentReminder(
                                DUE, SHOP.zone(), DUE.minus(Duration.ofHours(2))))
                .isEmpty();
    }

    @Test
    void a_revised_request_has_the_new_account_although_the_settings_still_have_the_old_one() {
        var account = new TransferAccount("Woori", "111-222", "Cellar Ltd");
        var moved =
                new OrderEmail.PaymentRequestRevised(
                        ORDER, PaymentMethod.TRANSFER, TOTAL, DUE, null, account, null);
        var moreExpensive =
                new OrderEmail.PaymentRequestRevised(
                        ORDER, PaymentMethod.TRANSFER, TOTAL, DUE, null, null, null);

        for (var language : Languages.all()) {
            assertThat(RENDERER.preview(moved, language).text())
                    .contains("111-222", "2026", "0000 CAFE")
                    .doesNotContain("987-654");
            assertThat(RENDERER.preview(moreExpensive, language).text())
                    .contains("987-654", "2026");
        }
        assertThat(inEnglish(moved))
                .contains("Our bank account has changed", "Amount due: ₩90,000");
    }

    @Test
    void a_revised_request_names_no_account_for_other_methods_or_when_nothing_is_left_to_pay() {
        assertThat(
                        inEnglish(
                                new OrderEmail.PaymentRequestRevised(
                                        ORDER,
                                        PaymentMethod.AT_PICKUP,
                                        TOTAL,
                                        null,
                                        "012345",
                                        null,
                                        null)))
                .contains("Pick-up code: 012345")
                .doesNotContain("987-654", "Pay by");
        assertThat(
                        inEnglish(
                                new OrderEmail.PaymentRequestRevised(
                                        ORDER,
                                        PaymentMethod.PROVIDER,
                                        TOTAL,
                                        DUE,
                                        null,
                                        null,
                                        null)))
                .contains("pay on your order page")
                .doesNotContain("987-654");
        assertThat(
                        inEnglish(
                                new OrderEmail.PaymentRequestRevised(
                                        ORDER,
                                        PaymentMethod.TRANSFER,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null)))
                .contains("No further payment is due")
                .doesNotContain("987-654", "Amount due:");
    }

    @Test
    void the_email_about_a_wine_that_is_cancelled_asks_to_pay_for_the_others() {
        assertThat(inEnglish(new OfferEmail.SaleCancelled("Noon", null, null, true)))
                .contains("pay for the remaining wines")
                .doesNotContain("do not need to do anything");
    }

    private static String inEnglish(EmailContent content) {
        return RENDERER.preview(content, Language.ENGLISH).text();
    }
}
