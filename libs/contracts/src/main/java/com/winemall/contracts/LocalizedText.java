package com.winemall.contracts;

import static com.winemall.contracts.Language.ENGLISH;
import static com.winemall.contracts.Language.KOREAN;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A localised text, keyed by language code. It holds only the translations that exist, and the
/// others fall back when they are read, so that no copy can go stale.
public final class LocalizedText {

    private final Map<Language, String> byLanguage;

    /// @throws IllegalArgumentException if there is no language
    public LocalizedText(Map<Language, String> byLanguage) {
        if (byLanguage.isEmpty()) {
            throw new IllegalArgumentException("a text must have at least one language");
        }
        this.byLanguage = Map.copyOf(byLanguage);
    }

    public static LocalizedText of(String english) {
        return new LocalizedText(Map.of(ENGLISH, english));
    }

    /// Joins a pair of fields such as `name` and `nameKo`.
    ///
    /// @param ko the Korean text; null to fall back to English
    public static LocalizedText of(String text, @Nullable String ko) {
        return new LocalizedText(Map.of(ENGLISH, text, KOREAN, ko == null ? text : ko));
    }

    /// Ignores an entry that is not a text under the code of a language, as unknown fields are
    /// ignored in all JSON.
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static LocalizedText ofCodes(Map<String, ?> byCode) {
        Map<Language, String> texts = new HashMap<>();
        for (var entry : byCode.entrySet()) {
            if (entry.getValue() instanceof String text) {
                Language.parse(entry.getKey()).ifPresent(language -> texts.put(language, text));
            }
        }
        return new LocalizedText(texts);
    }

    /// The entries are sorted, so that equal texts have the same JSON in every instance.
    @JsonValue
    public Map<String, String> byCode() {
        Map<String, String> texts = new TreeMap<>();
        byLanguage.forEach((language, text) -> texts.put(language.code(), text));
        return texts;
    }

    public Map<Language, String> byLanguage() {
        return byLanguage;
    }

    /// Returns [#en] if there is no text in this language.
    public String in(Language language) {
        return byLanguage.getOrDefault(language, en());
    }

    /// Returns null if there is no text in this language.
    public @Nullable String find(Language language) {
        return byLanguage.get(language);
    }

    /// Returns the English text, or else the one whose language code comes first.
    public String en() {
        var english = byLanguage.get(ENGLISH);
        return english != null ? english : byCode().values().iterator().next();
    }

    /// Returns the value of a field such as `nameKo`.
    public String ko() {
        return in(KOREAN);
    }

    /// @param text the translation; null removes the language
    public LocalizedText with(Language language, @Nullable String text) {
        var texts = new HashMap<>(byLanguage);
        if (text == null) {
            texts.remove(language);
        } else {
            texts.put(language, text);
        }
        return new LocalizedText(texts);
    }

    public LocalizedText map(UnaryOperator<String> change) {
        var texts = new HashMap<>(byLanguage);
        texts.replaceAll((_, text) -> change.apply(text));
        return new LocalizedText(texts);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LocalizedText text && byLanguage.equals(text.byLanguage);
    }

    @Override
    public int hashCode() {
        return byLanguage.hashCode();
    }

    @Override
    public String toString() {
        return byCode().toString();
    }
}
