package com.winemall.notification.template;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import com.winemall.starter.web.ProblemException;

/// Reads the `language` of a request for a preview or a test email. The API writes it in capitals.
public final class RequestedLanguage {

    private RequestedLanguage() {}

    /// @throws ProblemException if the shop has no such language
    public static Language of(String code) {
        return Languages.all().stream()
                .filter(language -> language.code().equalsIgnoreCase(code))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.invalid("language", "must be a language of the shop"));
    }
}
