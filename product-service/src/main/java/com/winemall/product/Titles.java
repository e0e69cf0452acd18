package com.winemall.product;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.Languages;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/// Converts the columns that have a wine's title by language.
public final class Titles {

    private static final Set<Language> LANGUAGES = Set.copyOf(Languages.all());

    private Titles() {}

    /// Returns a title for each language of the shop. It is that of the label where the wine has no
    /// translation.
    public static LocalizedText ofJson(String json) {
        var title = JsonMapper.shared().readValue(json, LocalizedText.class);
        return title.byLanguage().keySet().equals(LANGUAGES) ? title : Languages.text(title::in);
    }

    public static String json(LocalizedText title) {
        return JsonMapper.shared().writeValueAsString(title);
    }
}
