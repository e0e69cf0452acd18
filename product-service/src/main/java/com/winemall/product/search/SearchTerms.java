package com.winemall.product.search;

import com.winemall.product.vocabulary.PhoneticKey;
import com.winemall.starter.search.SearchText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the rows of `search_term` for one product.
final class SearchTerms {

    static final int NAME = 6;
    static final int PRODUCER = 4;
    static final int MAIN_GRAPE_OR_REGION = 2;
    static final int OTHER = 0;

    /// Longer terms are not stored. PostgreSQL's `levenshtein` accepts at most 255 characters, and
    /// an index entry at most 2,700 bytes.
    static final int LENGTH_MAX = 100;

    /// Neighbouring words are also stored without blanks: 돔페리뇽 for 돔 페리뇽.
    private static final int JOINED_MAX = 3;

    private final Map<String, Integer> weights = new HashMap<>();

    /// The whole text weighs a little more than a part of it.
    void add(String text, int weight) {
        for (var spelling : SearchText.spellings(text)) {
            List<String> words = Arrays.asList(spelling.split(" "));
            for (int from = 0; from < words.size(); from++) {
                for (int to = from + 1; to <= Math.min(from + JOINED_MAX, words.size()); to++) {
                    put(String.join("", words.subList(from, to)), weight);
                }
            }
            put(String.join("", words), weight + 1);
        }
    }

    private void put(String term, int weight) {
        var sound = SearchText.hasDigit(term) ? "" : PhoneticKey.of(term);
        for (var written : List.of(term, sound)) {
            if (!written.isEmpty() && written.length() <= LENGTH_MAX) {
                weights.merge(written, weight, Math::max);
            }
        }
    }

    Map<String, Integer> weights() {
        return weights;
    }
}
