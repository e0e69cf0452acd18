package com.winemall.product.search;

import com.winemall.product.vocabulary.PhoneticKey;
import com.winemall.starter.search.SearchText;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Splits Korean words that were typed without blanks, such as 칠레와인 or 오퍼스원2019, at the longest
/// terms that products have.
final class CompoundSplitter {

    private static final int SYLLABLES_MIN = 2;
    private static final int SYLLABLES_MAX = 12;

    private CompoundSplitter() {}

    /// Returns all terms that [#split] may look up for these words.
    static Set<String> candidates(List<String> words) {
        Set<String> terms = new HashSet<>();
        for (var word : words.stream().filter(PhoneticKey::isKorean).toList()) {
            var syllables = syllables(word);
            for (int from = 0; from < syllables.size(); from++) {
                for (int to = end(syllables, from); to >= from + SYLLABLES_MIN; to--) {
                    terms.add(term(syllables.subList(from, to)));
                }
            }
        }
        return terms;
    }

    /// Splits the Korean words at known terms. The text between two known terms becomes a word of
    /// its own.
    static List<String> split(List<String> words, Set<String> knownTerms) {
        List<String> parts = new ArrayList<>();
        for (var word : words) {
            parts.addAll(
                    PhoneticKey.isKorean(word)
                            ? split(syllables(word), 0, knownTerms)
                            : List.of(word));
        }
        return parts.stream().filter(part -> !part.isEmpty()).distinct().toList();
    }

    private static List<String> split(List<String> syllables, int start, Set<String> knownTerms) {
        for (int from = start; from < syllables.size(); from++) {
            for (int to = end(syllables, from); to >= from + SYLLABLES_MIN; to--) {
                if (knownTerms.contains(term(syllables.subList(from, to)))) {
                    List<String> parts = new ArrayList<>();
                    parts.add(String.join("", syllables.subList(start, from)));
                    parts.add(String.join("", syllables.subList(from, to)));
                    parts.addAll(split(syllables, to, knownTerms));
                    return List.copyOf(parts);
                }
            }
        }
        return List.of(String.join("", syllables.subList(start, syllables.size())));
    }

    private static int end(List<String> syllables, int from) {
        return Math.min(from + SYLLABLES_MAX, syllables.size());
    }

    private static String term(List<String> syllables) {
        var spelling = String.join("", syllables);
        return SearchText.hasDigit(spelling) ? spelling : PhoneticKey.of(spelling);
    }

    private static List<String> syllables(String folded) {
        return Normalizer.normalize(folded, Normalizer.Form.NFC)
                .codePoints()
                .mapToObj(one -> Normalizer.normalize(Character.toString(one), Normalizer.Form.NFD))
                .toList();
    }
}
