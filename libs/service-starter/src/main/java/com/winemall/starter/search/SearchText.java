package com.winemall.starter.search;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Folds text, so that wines and customers are found and sorted as people type them: without
/// capitals, accents and punctuation. The results are stored, so a change here needs migrations
/// that set `product.searchable_at`, and the column of each [NameFoldingJob], to null.
///
/// Hangul is split into its letters, and a text's initial consonants are stored beside it.
public final class SearchText {

    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern GAPS = Pattern.compile("[\\s\\p{Pd},/()]+");
    private static final Pattern IGNORED =
            Pattern.compile("[\\p{Pi}\\p{Pf}'`´.·\u02bc\u2032\uff07]+");

    private static final Pattern NOT_INITIAL = Pattern.compile("[^\u1100-\u115f]+");

    /// Letters that Unicode does not decompose.
    private static final Map<String, String> LETTERS =
            Map.of(
                    "ß", "ss", "œ", "oe", "æ", "ae", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "þ",
                    "th", "ı", "i");

    /// Korean keyboards join two consecutive consonants into one letter. This map splits them
    /// again.
    private static final Map<String, String> JOINED_CONSONANTS =
            Map.ofEntries(
                    Map.entry("ㄳ", "ㄱㅅ"),
                    Map.entry("ㄵ", "ㄴㅈ"),
                    Map.entry("ㄶ", "ㄴㅎ"),
                    Map.entry("ㄺ", "ㄹㄱ"),
                    Map.entry("ㄻ", "ㄹㅁ"),
                    Map.entry("ㄼ", "ㄹㅂ"),
                    Map.entry("ㄽ", "ㄹㅅ"),
                    Map.entry("ㄾ", "ㄹㅌ"),
                    Map.entry("ㄿ", "ㄹㅍ"),
                    Map.entry("ㅀ", "ㄹㅎ"),
                    Map.entry("ㅄ", "ㅂㅅ"));

    private static final Map<String, String> UMLAUTS =
            Map.of("ä", "ae", "ö", "oe", "ü", "ue", "å", "aa", "ø", "oe");

    private SearchText() {}

    public static String folded(String text) {
        var letters = replaced(lower(IGNORED.matcher(text).replaceAll("")), LETTERS);
        var decomposed = Normalizer.normalize(letters, Normalizer.Form.NFKD);
        return GAPS.matcher(MARKS.matcher(decomposed).replaceAll("")).replaceAll(" ").strip();
    }

    public static String joined(String text) {
        return folded(text).replace(" ", "");
    }

    public static boolean hasDigit(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    /// Returns the folded text and, if it has umlauts, a second spelling with `ae` for `ä` and so
    /// on.
    public static List<String> spellings(String text) {
        var composed = lower(Normalizer.normalize(text, Normalizer.Form.NFC));
        return Stream.of(folded(text), folded(replaced(composed, UMLAUTS))).distinct().toList();
    }

    /// The spellings of all parts, and the initial consonants of Korean words.
    public static String of(Collection<String> parts) {
        Set<String> words = new TreeSet<>();
        for (var part : parts) {
            words.addAll(spellings(part));
            words.add(NOT_INITIAL.matcher(folded(part)).replaceAll(""));
        }
        return String.join(" ", words).strip();
    }

    /// The folded words of a search.
    public static List<String> words(String query) {
        return Arrays.stream(folded(replaced(query, JOINED_CONSONANTS)).split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static String replaced(String text, Map<String, String> replacements) {
        for (var replacement : replacements.entrySet()) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return text;
    }
}
