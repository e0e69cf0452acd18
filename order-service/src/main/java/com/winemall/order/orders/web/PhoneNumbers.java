package com.winemall.order.orders.web;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;

/// Checks phone numbers with libphonenumber (ADR 100).
final class PhoneNumbers {

    private PhoneNumbers() {}

    /// @param country from which the number is dialled, in two letters (ISO 3166-1). A number with
    ///   `+` and its country code is valid from any country.
    static boolean isValidFrom(String country, String typed) {
        var numbers = PhoneNumberUtil.getInstance();
        try {
            return numbers.isValidNumber(numbers.parse(typed, country));
        } catch (NumberParseException _) {
            return false;
        }
    }
}
