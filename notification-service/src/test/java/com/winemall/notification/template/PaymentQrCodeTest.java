package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.DUE;
import static com.winemall.notification.email.SomeEmails.ORDER;
import static com.winemall.notification.email.SomeEmails.claimed;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.ResultMetadataType;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.winemall.contracts.Language;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.order.TransferReference;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.settings.payment.BankAccount;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.settings.payment.OnlineMethod;
import com.winemall.settings.sections.PaymentMethods;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.test.TestClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The requests to transfer of a shop in France. Their pictures are read as a banking app would.
@Tag("slow")
class PaymentQrCodeTest {

    private static final Amount TOTAL = new Amount(9_050);
    private static final String IBAN = "FR1420041010050500013M02606";
    private static final TransferReference REFERENCE = TransferReference.of(ORDER);
    private static final ShopSettings SHOP =
            TestSettings.KOREAN_SHOP
                    .with(
                            new ShopRegion(
                                    "FR",
                                    ZoneId.of("Europe/Paris"),
                                    Currency.getInstance("EUR"),
                                    14))
                    .with(
                            new PaymentMethods(
                                    List.of(OfferedMethod.toAll(PaymentMethod.TRANSFER)),
                                    List.of(OnlineMethod.CARD),
                                    Duration.ofDays(3),
                                    Duration.ofDays(2),
                                    new BankAccount("La Banque", IBAN, "Cœur de Léon"),
                                    null));
    private static final MustacheEmailRenderer RENDERER =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> SHOP,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    @Test
    void the_instructions_show_the_reference_and_the_code_in_each_language() throws Exception {
        var instructions =
                new OrderEmail.PaymentInstructions(
                        ORDER, true, TOTAL, DUE, null, null, null, null, List.of());

        for (var language : Languages.all()) {
            var email = write(instructions, language);

            assertThat(email.text()).contains(REFERENCE.formatted(), "QR");
            assertThat(scan(email))
                    .containsExactly(
                            "BCD",
                            "002",
                            "1",
                            "SCT",
                            "",
                            "Cœur de Léon",
                            IBAN,
                            "EUR90.50",
                            "",
                            REFERENCE.electronic());
        }
    }

    @Test
    void the_reminder_asks_for_what_is_left() throws Exception {
        var email = write(reminder(new Amount(1_000)), Language.ENGLISH);

        assertThat(email.text()).contains("Amount due: €10.00");
        assertThat(scan(email)).contains("EUR10.00");
    }

    @Test
    void the_code_has_the_new_account_although_the_settings_still_have_the_old_one()
            throws Exception {
        var account = new TransferAccount("Die Bank", "DE89 3704 0044 0532 0130 00", "Keller");
        var moved =
                new OrderEmail.PaymentRequestRevised(
                        ORDER, PaymentMethod.TRANSFER, TOTAL, DUE, null, account, null);

        assertThat(scan(write(moved, Language.ENGLISH)))
                .containsSequence("Keller", "DE89370400440532013000", "EUR90.50");
    }

    @Test
    void an_email_that_asks_for_no_amount_by_transfer_has_no_code() {
        var emails =
                List.of(
                        new OrderEmail.OfflinePaymentReminder(ORDER, false, DUE, "012345", null),
                        new OrderEmail.PaymentRequestRevised(
                                ORDER, PaymentMethod.AT_PICKUP, TOTAL, DUE, "012345", null, null),
                        new OrderEmail.PaymentRequestRevised(
                                ORDER, PaymentMethod.TRANSFER, null, null, null, null, null));

        for (var content : emails) {
            var email = write(content, Language.ENGLISH);

            assertThat(email.attachments()).isEmpty();
            assertThat(email.html()).doesNotContain("cid:", "QR");
        }
    }

    private static EmailContent reminder(Amount amount) {
        return new OrderEmail.OfflinePaymentReminder(ORDER, true, DUE, null, amount);
    }

    private static RenderedEmail write(EmailContent content, Language language) {
        return RENDERER.render(claimed(content, new Recipient("ada@b.example", "Ada", language)));
    }

    /// Returns the lines of the code that the email shows.
    private static List<String> scan(RenderedEmail email) throws IOException, ReaderException {
        assertThat(email.attachments()).hasSize(1);
        var file = email.attachments().getFirst();
        assertThat(email.html()).contains("<img src=\"cid:" + file.contentId() + "\"");
        var image = ImageIO.read(new ByteArrayInputStream(file.content()));
        int size = image.getWidth();
        var pixels =
                new RGBLuminanceSource(size, size, image.getRGB(0, 0, size, size, null, 0, size));
        var code = new QRCodeReader().decode(new BinaryBitmap(new HybridBinarizer(pixels)));
        // The identifier ]Q1 means that the code has no ECI marker.
        assertThat(code.getResultMetadata())
                .containsEntry(ResultMetadataType.ERROR_CORRECTION_LEVEL, "M")
                .containsEntry(ResultMetadataType.SYMBOLOGY_IDENTIFIER, "]Q1");
        return code.getText().lines().toList();
    }
}
