package com.winemall.contracts;

import java.text.Normalizer;
import java.util.regex.Pattern;

/// Normalises numbers and codes that people type with spaces, hyphens or full-width characters.
public final class Alphanumerics {

    private static final Pattern OTHERS = Pattern.compile("[^\\p{L}\\p{N}]");

    private Alphanumerics() {}

    /// Returns the letters and digits of a string, normalised to Unicode NFKC. Case and accents are
    /// preserved.
    public static String of(String text) {
        return OTHERS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)).replaceAll("");
    }
}
