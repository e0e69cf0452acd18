package com.winemall.product.imports.text;

import com.winemall.starter.search.SearchText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds listed phrases in a text. The longest wins, so `Cheval Blanc` is a name and no colour.
public final class PhraseMatcher {

    /// The key of a word that is in no phrase.
    public static final String UNKNOWN = "UNKNOWN";

    private static final Pattern NOT_A_LETTER = Pattern.compile("\\P{L}+");
    private static final int WORDS_MAX = 5;

    private final Map<List<String>, Map<String, String>> keys = new HashMap<>();

    /// @param lists the phrases by key; a phrase may have several keys
    public PhraseMatcher(Map<String, List<String>> lists) {
        lists.forEach((key, phrases) ->
                phrases.forEach(it ->
                        keys.computeIfAbsent(words(it), _ -> new LinkedHashMap<>())
                                .putIfAbsent(key, it)));
    }

    /// Returns the keys in the order of the text.
    public Set<String> in(String text) {
        return phrasesIn(text).keySet();
    }

    /// Returns the first phrase of each key, as it is listed.
    public Map<String, String> phrasesIn(String text) {
        var words = words(text);
        Map<String, String> found = new LinkedHashMap<>();
        int start = 0;
        while (start < words.size()) {
            int end = Math.min(words.size(), start + WORDS_MAX);
            while (end > start + 1 && !keys.containsKey(words.subList(start, end))) {
                end--;
            }
            keys.getOrDefault(words.subList(start, end), Map.of(UNKNOWN, ""))
                    .forEach(found::putIfAbsent);
            start = end;
        }
        return found;
    }

    /// Korean joins 와인 to the word before it.
    private static List<String> words(String text) {
        var spaced =
                text.replace("와인", " 와인")
                        .replace("&", " and ")
                        .replace('\'', ' ')
                        .replace('’', ' ');
        return NOT_A_LETTER
                .splitAsStream(SearchText.folded(spaced))
                .filter(it -> !it.isEmpty())
                .map(it -> it.equals("st") ? "saint" : it)
                .toList();
    }
}
