package com.winemall.notification.email;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.user.EmailSyntax;

/// The recipient as known when the email is written.
public sealed interface Addressee {

    /// Address, name and language are read when the email is sent: they may change, and may not
    /// have arrived from user-service yet.
    record Customer(CustomerId id) implements Addressee {}

    /// The settings and the wines store an address as it was typed.
    record Staff(String address) implements Addressee {

        public Staff {
            address = EmailSyntax.normalizeIfValid(address);
        }
    }

    /// An address that does not belong to a user yet, or that a user is about to replace.
    record Address(String address, Language language) implements Addressee {

        public Address {
            address = EmailSyntax.normalizeIfValid(address);
        }
    }
}
