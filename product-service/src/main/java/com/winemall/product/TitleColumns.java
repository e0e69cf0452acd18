package com.winemall.product;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import tools.jackson.databind.json.JsonMapper;

/// Converts the columns that have a wine's title by language.
public final class TitleColumns {

    private TitleColumns() {}

    public static LocalizedText ofJson(String json) {
        return withKorean(JsonMapper.shared().readValue(json, LocalizedText.class));
    }

    /// The HTTP API promises `titleKo` and `nameKo` for every wine. A further language is present
    /// only if the wine is translated into it, so that it does not enlarge each order's messages.
    public static LocalizedText withKorean(LocalizedText title) {
        return title.find(Language.KOREAN) != null
                ? title
                : title.with(Language.KOREAN, title.en());
    }

    public static String json(LocalizedText title) {
        return JsonMapper.shared().writeValueAsString(title);
    }
}
