package com.winemall.order.orders.web;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;

/// Checks phone numbers with libphonenumber.
///
/// Numbers are checked only on input, never when they are read, so an order can still ship after a
/// format has changed. A new range of numbers needs an update of the library.
final class PhoneNumbers {

    private PhoneNumbers() {}

    /// @param country the ISO 3166-1 alpha-2 code of the country dialled from. Numbers in
    ///   international format are valid from any country
    static boolean isValidFrom(String country, String input) {
        var numbers = PhoneNumberUtil.getInstance();
        try {
            return numbers.isValidNumber(numbers.parse(input, country));
        } catch (NumberParseException _) {
            return false;
        }
    }
}
