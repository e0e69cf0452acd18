package com.winemall.user.member;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.stream.Stream;

/// The language of a member's mails.
public enum Language {
    KOREAN("ko"),
    ENGLISH("en");

    @JsonValue private final String code;

    Language(String code) {
        this.code = code;
    }

    static Language of(String code) {
        return Stream.of(values()).filter(it -> it.code.equals(code)).findAny().orElseThrow();
    }

    /// As in the API, the database and messages.
    public String code() {
        return code;
    }
}
