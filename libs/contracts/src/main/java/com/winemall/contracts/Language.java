package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.regex.Pattern;

/// A language, by its BCP 47 tag: `en`, `ko` or `pt-BR`.
public record Language(@JsonValue String code) {

    private static final Pattern CODE = Pattern.compile("[a-z]{2,3}(-[A-Z]{2})?");

    /// Every text exists in English, which is shown where a translation is missing.
    public static final Language ENGLISH = new Language("en");

    /// The HTTP API has fields for this language, such as `ko` and `nameKo`.
    public static final Language KOREAN = new Language("ko");

    public Language {
        if (!isCode(code)) {
            throw new IllegalArgumentException("not the code of a language: " + code);
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Language of(String code) {
        return new Language(code);
    }

    public static boolean isCode(String text) {
        return CODE.matcher(text).matches();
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
