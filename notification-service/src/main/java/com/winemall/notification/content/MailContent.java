package com.winemall.notification.content;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferAccount;
import org.jspecify.annotations.Nullable;

/// The variables of a mail's template, by name. They are stored as JSON until the mail is sent, so
/// stored rows must stay readable when a component is renamed or added. Names of customers are not
/// part of the content. Mark what must be erased with the account as [Personal].
public interface MailContent {

    default MailKind kind() {
        return MailKind.of(this);
    }

    /// Caused by an order, or by what happened to one.
    interface AboutOrder extends MailContent {}

    /// Can ask for a transfer. If it does, its template gets the variable `transfer`, with the bank
    /// account and the reference.
    interface RequestToPay extends MailContent {

        OrderId orderId();

        boolean asksForTransfer();

        /// Returns what is left to pay. Without it, the mail has no payment QR code.
        @Nullable Amount amount();

        /// Returns the account that takes the place of that in the settings, if there is one.
        default @Nullable TransferAccount newAccount() {
            return null;
        }
    }

    /// Sent only to a customer who consents to marketing at that moment, and otherwise withdrawn.
    /// Its template and headers get the customer's link to unsubscribe.
    interface NeedsConsent extends MailContent {}

    /// Has a link that opens an account. Its token is encrypted until the mail is rendered.
    interface WithLink extends MailContent {

        String token();
    }
}
