package com.winemall.product.vocabulary;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request to save a custom term. Names cannot contain commas, which are used as separators.
///
/// @param kind the term type
/// @param en the name in English
/// @param ko the name in Korean
/// @param others the aliases accepted in input and search
/// @param under the name of an existing parent term, in any language
/// @param further the remaining fields, including the names in additional languages
record NewTerm(
        @NotNull TermKind kind,
        @NotBlank @Size(max = 60) @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String en,
        @NotBlank @Size(max = 60) @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String ko,
        @Nullable @Size(max = 10)
                List<
                                @NotBlank @Size(max = 60)
                                @Pattern(regexp = NewTerm.NAME, message = NewTerm.RULE) String>
                        others,
        @Nullable @Size(max = 60) String under,
        @JsonAnySetter @Schema(hidden = true) Map<String, Object> further) {

    static final String NAME = "[^,]*";
    static final String RULE = "must not have a comma";

    /// It is named like a getter, so that its values are validated.
    @JsonIgnore
    Map<Language, @Size(max = 60) @Pattern(regexp = NAME, message = RULE) String>
            getTranslations() {
        Map<Language, String> names = new HashMap<>();
        for (var language : Languages.all()) {
            if (further.get(language.code()) instanceof String name && !name.isBlank()) {
                names.put(language, name);
            }
        }
        return names;
    }

    LocalizedText name() {
        var names = getTranslations();
        names.putAll(LocalizedText.of(en, ko).byLanguage());
        return new LocalizedText(names);
    }
}
