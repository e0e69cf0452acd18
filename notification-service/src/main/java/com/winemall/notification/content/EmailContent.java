package com.winemall.notification.content;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferAccount;
import org.jspecify.annotations.Nullable;

/// The variables of an email's template, by name. They are stored as JSON until the email is sent,
/// so stored rows must stay readable when a component is renamed or added. Names of customers are
/// not part of the content. Mark what must be erased with the account as [Personal].
public interface EmailContent {

    default EmailKind kind() {
        return EmailKind.of(this);
    }

    /// Caused by an order, or by what happened to one.
    interface AboutOrder extends EmailContent {}

    /// Can request a transfer. If it does, its template gets the variable `transfer`, with the bank
    /// account and the reference.
    interface RequestToPay extends EmailContent {

        OrderId orderId();

        boolean requestsTransfer();

        /// Returns what is left to pay. Without it, the email has no payment QR code.
        @Nullable Amount amount();

        /// Returns the account that takes the place of that in the settings, if there is one.
        default @Nullable TransferAccount newAccount() {
            return null;
        }
    }

    /// Sent only to a customer who consents to marketing at that moment, and otherwise cancelled.
    /// Its template and headers get the customer's link to unsubscribe.
    interface NeedsConsent extends EmailContent {}

    /// Has a link that opens an account. Its token is encrypted until the email is rendered.
    interface WithLink extends EmailContent {

        String token();
    }
}
