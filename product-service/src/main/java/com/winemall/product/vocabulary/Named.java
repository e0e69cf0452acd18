package com.winemall.product.vocabulary;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Has a name in each language, which the HTTP API gives as the fields `en`, `ko` and so on.
public interface Named {

    @JsonIgnore
    LocalizedText name();

    /// The name in English.
    @JsonProperty(required = true)
    default String en() {
        return name().en();
    }

    /// The name in Korean.
    @JsonProperty(required = true)
    default String ko() {
        return name().ko();
    }

    @JsonAnyGetter
    default Map<String, String> inFurtherLanguages() {
        return inFurtherLanguages(name()::in);
    }

    /// Returns a value for the code of each language for which the HTTP API declares no field.
    static <T> Map<String, T> inFurtherLanguages(Function<Language, T> value) {
        Map<String, T> values = new TreeMap<>();
        Languages.further().forEach(language -> values.put(language.code(), value.apply(language)));
        return values;
    }

    /// Returns the names in the order of the shop's languages.
    default Stream<String> mainNames() {
        return Languages.all().stream().map(name()::in).distinct();
    }
}
