package com.winemall.user.domain;

import com.winemall.contracts.Language;
import jakarta.persistence.AttributeConverter;
import org.jspecify.annotations.Nullable;

/// Stores a language as its code.
public final class LanguageConverter implements AttributeConverter<Language, String> {

    @Override
    public @Nullable String convertToDatabaseColumn(@Nullable Language language) {
        return language == null ? null : language.code();
    }

    @Override
    public @Nullable Language convertToEntityAttribute(@Nullable String code) {
        return code == null ? null : Language.of(code);
    }
}
