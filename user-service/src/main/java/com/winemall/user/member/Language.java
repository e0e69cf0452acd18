package com.winemall.user.member;

import com.fasterxml.jackson.annotation.JsonValue;
import jakarta.persistence.EnumeratedValue;

/// The language of a member's mails.
public enum Language {
    KOREAN("ko"),
    ENGLISH("en");

    @JsonValue @EnumeratedValue private final String code;

    Language(String code) {
        this.code = code;
    }

    /// As in the API, the database and messages.
    public String code() {
        return code;
    }
}
