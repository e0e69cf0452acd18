package com.winemall.coupon.code;

import com.winemall.contracts.pricing.PromoCode;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A coupon code: 16 symbols of Crockford's base 32. Typed codes may have lower case letters,
/// hyphens, spaces, and letters that look like digits.
///
/// @param value the code without hyphens, as stored
public record NormalizedCode(String value) implements Comparable<NormalizedCode> {

    static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    static final int LENGTH = 16;

    private static final int GROUP = 4;

    private static final Pattern INPUT_FORMAT = Pattern.compile("[0-9A-Za-z -]{16,64}");

    public NormalizedCode {
        if (!isValid(value)) {
            throw new IllegalArgumentException("invalid coupon code");
        }
    }

    /// A new code of 80 random bits.
    public static NormalizedCode random(SecureRandom random) {
        var bytes = new byte[LENGTH];
        random.nextBytes(bytes);
        var symbols = new StringBuilder(LENGTH);
        for (byte next : bytes) {
            // 256 is a multiple of 32, so all symbols are equally likely.
            symbols.append(ALPHABET.charAt(Byte.toUnsignedInt(next) % 32));
        }
        return new NormalizedCode(symbols.toString());
    }

    /// @return empty if the text cannot be a code
    public static Optional<NormalizedCode> parse(String input) {
        if (!INPUT_FORMAT.matcher(input).matches()) {
            return Optional.empty();
        }
        var symbols =
                input.replace("-", "")
                        .replace(" ", "")
                        .toUpperCase(Locale.ROOT)
                        .replace('I', '1')
                        .replace('L', '1')
                        .replace('O', '0');
        return isValid(symbols) ? Optional.of(new NormalizedCode(symbols)) : Optional.empty();
    }

    public static Optional<NormalizedCode> of(PromoCode code) {
        return parse(code.value());
    }

    /// In groups of four, as displayed.
    public PromoCode readable() {
        var groups = new StringBuilder(value);
        for (int end = LENGTH - GROUP; end > 0; end -= GROUP) {
            groups.insert(end, '-');
        }
        return new PromoCode(groups.toString());
    }

    private static boolean isValid(String symbols) {
        return symbols.length() == LENGTH
                && symbols.chars().allMatch(symbol -> ALPHABET.indexOf(symbol) >= 0);
    }

    @Override
    public int compareTo(NormalizedCode other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
