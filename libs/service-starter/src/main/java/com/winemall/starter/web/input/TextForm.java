package com.winemall.starter.web.input;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import jakarta.validation.constraints.AssertTrue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A localised merchant text in a request body. Any of the shop's languages may be missing, but not
/// all. Each implementation sets its own length limit.
public interface TextForm {

    @Nullable String en();

    @Nullable String ko();

    /// Returns all other fields of the JSON object.
    Map<String, String> others();

    @JsonIgnore
    @AssertTrue(message = "must have a text in at least one language")
    default boolean isWritten() {
        return !texts().isEmpty();
    }

    /// Leaves out the blank translations.
    default LocalizedText text() {
        return new LocalizedText(texts());
    }

    private Map<Language, String> texts() {
        Map<String, @Nullable String> byCode = new HashMap<>(others());
        byCode.put(Language.ENGLISH.code(), en());
        byCode.put(Language.KOREAN.code(), ko());
        Map<Language, String> texts = new HashMap<>();
        for (var language : Languages.all()) {
            var text = byCode.get(language.code());
            if (text != null && !text.isBlank()) {
                texts.put(language, text.strip());
            }
        }
        return texts;
    }
}
