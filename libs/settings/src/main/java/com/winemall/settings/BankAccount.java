package com.winemall.settings;

import com.winemall.contracts.Alphanumerics;
import java.util.Locale;

/// The merchant's account for transfers, as customers are to read it.
///
/// @param number the account number or the IBAN
public record BankAccount(String bank, String number, String holder) {

    /// Returns an account number as programs write it: in capitals, without spaces or punctuation,
    /// and without the word IBAN before it.
    public static String electronic(String number) {
        return Alphanumerics.of(number).toUpperCase(Locale.ROOT).replaceFirst("^IBAN", "");
    }
}
