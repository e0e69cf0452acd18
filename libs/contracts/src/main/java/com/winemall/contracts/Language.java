package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A language, by its BCP 47 tag: `en`, `ko` or `pt-BR`.
public record Language(@JsonValue String code) {

    private static final Pattern CODE = Pattern.compile("[a-z]{2,3}(-[A-Z]{2})?");

    /// Every text exists in English, which is shown where a translation is missing.
    public static final Language ENGLISH = new Language("en");

    /// The HTTP API has fields for this language, such as `ko` and `nameKo`.
    public static final Language KOREAN = new Language("ko");

    public Language {
        if (!CODE.matcher(code).matches()) {
            throw new IllegalArgumentException("not the code of a language: " + code);
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Language of(String code) {
        return new Language(code);
    }

    /// Returns empty if the text is not a code. Each title in a message passes through here, so the
    /// codes that all titles have are not checked again.
    public static Optional<Language> parse(String text) {
        return switch (text) {
            case "en" -> Optional.of(ENGLISH);
            case "ko" -> Optional.of(KOREAN);
            default -> Optional.of(text).filter(CODE.asMatchPredicate()).map(Language::new);
        };
    }

    /// Whether the HTTP API declares no fields for this language. Its texts are then additional
    /// properties.
    public boolean isFurther() {
        return !equals(ENGLISH) && !equals(KOREAN);
    }

    public Locale locale() {
        return Locale.forLanguageTag(code);
    }

    /// Returns what the HTTP API calls a wine's field in this language: `name`, `nameKo` or
    /// `namePtBR`.
    public String field(String name) {
        return equals(ENGLISH)
                ? name
                : name + Character.toUpperCase(code.charAt(0)) + code.substring(1).replace("-", "");
    }

    @Override
    public String toString() {
        return code;
    }
}
