package com.winemall.notification.template;

import com.winemall.notification.content.EmailContent;
import com.winemall.notification.provider.Attachment;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.TransferInstructions;
import com.winemall.settings.payment.BankAccount;
import com.winemall.starter.web.pictures.QrCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;

/// The variables of `account-details.html`. The QR code is made from the same account and amount as
/// the email's text.
///
/// @param epcText the content of the payment QR code; null if the email has none
record Transfer(BankAccount account, String reference, @Nullable String epcText) {

    private static final String QR_CODE_ID = "payment-qr-code@winemall";

    /// Whether the email would ask for a transfer while the account may be a former one.
    static boolean isSuspendedFor(EmailContent content, ShopSettings shop) {
        return shop.paymentMethods().hasSuspendedAccount()
                && content instanceof EmailContent.RequestToPay request
                && request.requestsTransfer();
    }

    /// Returns null if the email requests no transfer, or the shop has no account.
    static @Nullable Transfer requestedBy(EmailContent content, ShopSettings shop) {
        if (!(content instanceof EmailContent.RequestToPay request)
                || !request.requestsTransfer()) {
            return null;
        }
        var changed = request.newAccount();
        var account =
                changed == null
                        ? shop.paymentMethods().account()
                        : new BankAccount(changed.bank(), changed.number(), changed.holder());
        if (account == null) {
            return null;
        }
        var instructions = new TransferInstructions(account, shop.currency(), request.orderId());
        var amount = request.amount();
        return new Transfer(
                account,
                instructions.reference(),
                amount == null ? null : instructions.epcText(amount.units()).orElse(null));
    }

    public @Nullable String qrCodeId() {
        return epcText == null ? null : QR_CODE_ID;
    }

    List<Attachment> attachments() {
        if (epcText == null) {
            return List.of();
        }
        var png = QrCode.of(epcText).png();
        return List.of(new Attachment("qr-code.png", MediaType.IMAGE_PNG_VALUE, png, QR_CODE_ID));
    }
}
