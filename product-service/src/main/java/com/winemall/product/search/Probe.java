package com.winemall.product.search;

import com.winemall.product.vocabulary.PhoneticKey;
import com.winemall.product.vocabulary.TermFiles;
import com.winemall.starter.search.SearchText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// One way to look up a typed word.
///
/// @param text the text to compare, as defined by [Comparison]
/// @param points the score for a product that this probe finds; the term's weight is added
record Probe(Comparison comparison, String text, Closeness closeness, int points) {

    enum Comparison {
        /// The text equals a term in `search_term`.
        EQUAL,
        PREFIX,
        /// A term that is one or two edits away; see [#editsMax].
        FUZZY,
        /// Anywhere in `product.search_text`.
        INSIDE,
        /// At the start of a word of `product.search_description`.
        DESCRIPTION
    }

    /// How closely a product matches. A search returns only the products with the closest match.
    enum Closeness {
        AS_TYPED(0),
        BEGINS_ALIKE(1),
        DESCRIBED(2),
        MISTYPED(3);

        private final int distance;

        Closeness(int distance) {
            this.distance = distance;
        }

        int distance() {
            return distance;
        }
    }

    private static final int PREFIX_MIN = 2;

    /// From this length on, a sound prefix counts as a match as typed. Shorter sounds begin too
    /// many words. 카베 is long enough to find 까베르네 as well as 마카베오.
    private static final int SIGNIFICANT_LENGTH_MIN = 4;

    private static final int ONE_TYPO_LENGTH_MIN = 4;
    private static final int TWO_TYPOS_LENGTH_MIN = 9;

    private static final Map<String, List<String>> ABBREVIATIONS = TermFiles.abbreviations();

    /// Returns all probes for a typed word.
    ///
    /// An abbreviation is not looked for inside other words, or "nz" would find Franz. One of two
    /// letters does not count as the beginning of a word either.
    ///
    /// @param word the folded word
    static List<Probe> ofWord(String word, boolean fuzzy) {
        List<Probe> probes = new ArrayList<>(ofWhole(word, fuzzy));
        if (!ABBREVIATIONS.containsKey(word)) {
            probes.addAll(ofPart(word));
        } else if (word.length() > PREFIX_MIN) {
            probes.add(new Probe(Comparison.PREFIX, word, Closeness.AS_TYPED, 40));
        }
        return probes;
    }

    static Probe inside(String word) {
        return new Probe(Comparison.INSIDE, word, Closeness.AS_TYPED, 10);
    }

    /// Returns the probes for a word that may be a part of a name, or not yet fully typed.
    ///
    /// @param word the folded word
    private static List<Probe> ofPart(String word) {
        List<Probe> probes = new ArrayList<>();
        probes.add(inside(word));
        // A single letter begins too many terms to read them all, and says little about the rank.
        if (word.length() >= PREFIX_MIN) {
            probes.add(new Probe(Comparison.PREFIX, word, Closeness.AS_TYPED, 40));
        }
        probes.add(new Probe(Comparison.DESCRIPTION, word, Closeness.DESCRIBED, 5));
        if (PhoneticKey.isKorean(word)) {
            for (var sound : PhoneticKey.prefixKeys(word)) {
                var closeness =
                        sound.length() < SIGNIFICANT_LENGTH_MIN
                                ? Closeness.BEGINS_ALIKE
                                : Closeness.AS_TYPED;
                probes.add(new Probe(Comparison.PREFIX, sound, closeness, 30));
            }
        }
        return probes;
    }

    /// Returns the probes for a whole word. A word with a digit must match exactly, so that one
    /// number is never mistaken for another.
    static List<Probe> ofWhole(String word, boolean fuzzy) {
        List<Probe> probes = new ArrayList<>();
        probes.add(new Probe(Comparison.EQUAL, word, Closeness.AS_TYPED, 60));
        for (var meaning : ABBREVIATIONS.getOrDefault(word, List.of())) {
            probes.add(new Probe(Comparison.EQUAL, meaning, Closeness.AS_TYPED, 60));
        }
        if (SearchText.hasDigit(word) || word.length() > SearchTerms.LENGTH_MAX) {
            return probes;
        }
        var sound = PhoneticKey.of(word);
        boolean isKorean = PhoneticKey.isKorean(word);
        if (isKorean) {
            probes.add(new Probe(Comparison.EQUAL, sound, Closeness.AS_TYPED, 50));
        }
        var compared = isKorean ? sound : word;
        if (fuzzy && compared.length() >= ONE_TYPO_LENGTH_MIN) {
            probes.add(new Probe(Comparison.FUZZY, compared, Closeness.MISTYPED, 20));
            if (!isKorean) {
                probes.add(new Probe(Comparison.EQUAL, sound, Closeness.MISTYPED, 20));
                swapped(word)
                        .forEach(other ->
                                probes.add(
                                        new Probe(
                                                Comparison.EQUAL, other, Closeness.MISTYPED, 20)));
            }
        }
        return probes;
    }

    boolean readsTexts() {
        return comparison == Comparison.INSIDE || comparison == Comparison.DESCRIPTION;
    }

    int editsMax() {
        return text.length() >= TWO_TYPOS_LENGTH_MIN ? 2 : 1;
    }

    /// Returns the word with each pair of neighbouring letters swapped. A swap is one typo, but
    /// `levenshtein` counts it as two edits.
    private static List<String> swapped(String word) {
        if (word.length() >= TWO_TYPOS_LENGTH_MIN
                || word.chars().anyMatch(c -> Character.isSurrogate((char) c))) {
            return List.of();
        }
        return IntStream.range(1, word.length())
                .mapToObj(at ->
                        word.substring(0, at - 1)
                                + word.charAt(at)
                                + word.charAt(at - 1)
                                + word.substring(at + 1))
                .toList();
    }
}
