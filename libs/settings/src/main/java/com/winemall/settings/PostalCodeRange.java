package com.winemall.settings;

/// The postal codes whose beginnings lie between `first` and `last`, both included. The two are
/// equal for a single beginning.
public record PostalCodeRange(String first, String last) {

    private static final String SIGN = "..";

    /// Reads an entry of [DeliveryZone#postalCodes]. [PostalCodeFormat#range] reads what is typed.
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
