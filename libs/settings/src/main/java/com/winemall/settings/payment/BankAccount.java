package com.winemall.settings.payment;

import com.winemall.contracts.Alphanumerics;
import java.util.Locale;

/// The merchant's bank account for transfers, as shown to customers.
///
/// @param bank the bank name, which may end with the BIC
/// @param number the account number or IBAN
/// @param holder the account holder
public record BankAccount(String bank, String number, String holder) {

    /// Returns an account number in electronic format: in capitals, without spaces or punctuation,
    /// and without the word IBAN before it.
    public static String electronic(String number) {
        return Alphanumerics.of(number).toUpperCase(Locale.ROOT).replaceFirst("^IBAN", "");
    }
}
