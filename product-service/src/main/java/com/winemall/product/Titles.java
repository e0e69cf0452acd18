package com.winemall.product;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.Languages;
import tools.jackson.databind.json.JsonMapper;

/// Converts the columns that have a wine's title by language.
public final class Titles {

    private Titles() {}

    /// Returns a title for each language of the shop. It is that of the label where the wine has no
    /// translation.
    public static LocalizedText ofJson(String json) {
        return Languages.text(JsonMapper.shared().readValue(json, LocalizedText.class)::in);
    }

    public static String json(LocalizedText title) {
        return JsonMapper.shared().writeValueAsString(title);
    }
}
