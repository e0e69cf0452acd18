package com.winemall.starter.web;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.Languages;
import java.util.Map;

/// A localised merchant text in a request body. The API requires `en` and `ko`, and accepts the
/// shop's other languages beside them. Each implementation sets its own length limit.
public interface TextForm {

    String en();

    String ko();

    /// Returns all other fields of the JSON object.
    Map<String, String> others();

    /// Leaves out a translation that is blank, so that its readers get the English text.
    default LocalizedText text() {
        var text = LocalizedText.of(en(), ko());
        for (var language : Languages.further()) {
            var translation = others().get(language.code());
            if (translation != null && !translation.isBlank()) {
                text = text.with(language, translation);
            }
        }
        return text.map(String::strip);
    }
}
