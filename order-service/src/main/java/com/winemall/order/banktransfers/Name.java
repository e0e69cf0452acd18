package com.winemall.order.banktransfers;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A name or a text, reduced to what banks keep of it. They write capitals, drop accents, spell
/// umlauts out, add a title, and put the family name first or last.
///
/// @param letters the concatenated words, to match Korean names written with or without a space
record Name(Set<String> words, String letters) {

    private static final Pattern MARKS = Pattern.compile("\\p{M}");
    private static final Pattern UMLAUT = Pattern.compile("([aou])e");
    private static final Pattern WORD = Pattern.compile("\\p{IsHangul}+|[\\p{L}&&\\P{IsHangul}]+");

    static Name of(String text) {
        var decomposed = Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
        var plain = MARKS.matcher(decomposed).replaceAll("").replace("ß", "ss").replace("œ", "oe");
        List<String> words =
                WORD.matcher(UMLAUT.matcher(plain).replaceAll("$1"))
                        .results()
                        .map(MatchResult::group)
                        .toList();
        return new Name(Set.copyOf(words), String.join("", words));
    }

    /// Returns whether the text has each word of this name.
    boolean occursIn(Name text) {
        return !words.isEmpty() && (letters.equals(text.letters) || text.words.containsAll(words));
    }

    /// Customers choose their names, and a single word such as `Jean` or `SEPA` stands in many
    /// texts. So it has to be the payer's whole name.
    boolean isThatOf(Name payer) {
        return words.size() > 1
                ? occursIn(payer)
                : !letters.isEmpty() && letters.equals(payer.letters);
    }
}
