package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.Messages;
import com.winemall.settings.ShopCurrency;
import java.time.Instant;
import java.time.ZoneId;

/// The sentences of the timeline in one language, from `messages/timeline.properties`.
record TimelineTexts(Language language, ZoneId zone, ShopCurrency currency) {

    private static final Messages TEXTS = Messages.named("timeline");

    String sentence(String key, Object... values) {
        return TEXTS.get(language, key, values);
    }

    String of(LocalizedText text) {
        return text.in(language);
    }

    String money(long amount) {
        return currency.format(amount, language.locale());
    }

    /// The time of day, with its date if that is not the date of `now`.
    String time(Instant at, Instant now) {
        boolean today = at.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        return TEXTS.datePattern(language, today ? "time.today" : "time.otherDay")
                .format(at.atZone(zone));
    }
}
