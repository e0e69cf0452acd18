package com.winemall.product.wine;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The texts of a [Wine] in other languages than English. Requests, responses and files name each
/// one by its field and its language, such as `nameKo`.
///
/// @param byLanguage the texts by the code of their language, and then by their field
public record Translations(Map<String, Map<String, String>> byLanguage) {

    public static final List<Language> LANGUAGES =
            Languages.all().stream().filter(it -> !it.equals(Language.ENGLISH)).toList();

    static final List<String> FIELDS =
            Stream.of(Wine.class.getRecordComponents())
                    .filter(it -> it.isAnnotationPresent(Wine.Translated.class))
                    .map(RecordComponent::getName)
                    .toList();

    private static final List<Name> NAMES =
            LANGUAGES.stream()
                    .flatMap(language ->
                            FIELDS.stream()
                                    .map(it -> new Name(language.field(it), language.code(), it)))
                    .toList();

    private record Name(String text, String language, String field) {}

    /// Returns the name of a field, followed by the names of its translations.
    public static List<String> namesOf(String field) {
        return FIELDS.contains(field)
                ? Languages.all().stream().map(it -> it.field(field)).toList()
                : List.of(field);
    }

    /// @param texts the texts, keyed by names such as `nameKo`
    static Translations ofFields(Map<String, String> texts) {
        Map<String, Map<String, String>> byLanguage = new TreeMap<>();
        for (var name : NAMES) {
            var text = texts.get(name.text());
            if (text != null) {
                byLanguage
                        .computeIfAbsent(name.language(), _ -> new TreeMap<>())
                        .put(name.field(), text);
            }
        }
        return new Translations(byLanguage);
    }

    /// Returns the translations of one field by the codes of their languages.
    public Map<String, String> of(String field) {
        Map<String, String> found = new TreeMap<>();
        byLanguage.forEach((code, texts) -> {
            var text = texts.get(field);
            if (text != null) {
                found.put(code, text);
            }
        });
        return found;
    }

    /// Returns all texts by names such as `nameKo`, with null for those that were not entered.
    Map<String, @Nullable String> fields() {
        Map<String, @Nullable String> fields = new LinkedHashMap<>();
        for (var name : NAMES) {
            fields.put(
                    name.text(),
                    byLanguage.getOrDefault(name.language(), Map.of()).get(name.field()));
        }
        return fields;
    }
}
