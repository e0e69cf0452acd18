package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A part of an HTTP response that gives a wine's title as the fields `name`, `nameKo` and so on.
/// product-service writes the titles, and the other services only pass them on.
@JsonPropertyOrder({"productId", "name", "nameKo"})
public interface Titled {

    /// Returns null if the title is not known.
    @JsonIgnore
    @Nullable LocalizedText title();

    /// The product title in English.
    @JsonProperty
    default @Nullable String name() {
        var title = title();
        return title == null ? null : title.en();
    }

    /// The product title in Korean.
    @JsonProperty
    default @Nullable String nameKo() {
        var title = title();
        return title == null ? null : title.find(Language.KOREAN);
    }

    @JsonAnyGetter
    default Map<String, String> namesInFurtherLanguages() {
        Map<String, String> names = new TreeMap<>();
        var title = title();
        if (title != null) {
            title.byLanguage()
                    .forEach((language, text) -> {
                        if (language.isFurther()) {
                            names.put(language.field("name"), text);
                        }
                    });
        }
        return names;
    }
}
