package com.winemall.settings.delivery;

/// An inclusive range of postal code prefixes.
///
/// @param first the first prefix
/// @param last the last prefix; equal to `first` for a single prefix
public record PostalCodeRange(String first, String last) {

    private static final String SIGN = "..";

    /// Parses an entry of [DeliveryZone#postalCodes]. [PostalCodeFormat#range] reads what is typed.
    static PostalCodeRange ofEntry(String entry) {
        int at = entry.indexOf(SIGN);
        return at < 0
                ? new PostalCodeRange(entry, entry)
                : new PostalCodeRange(entry.substring(0, at), entry.substring(at + SIGN.length()));
    }

    /// Returns the entry of [DeliveryZone#postalCodes]: `63` or `63000..63644`.
    public String entry() {
        return first.equals(last) ? first : first + SIGN + last;
    }
}
