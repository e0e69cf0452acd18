package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.ShopCurrency;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.ResourceBundle.Control;

/// The sentences of the timeline in one language, from `timeline*.properties`.
final class TimelineTexts {

    private final Locale locale;
    private final ZoneId zone;
    private final ShopCurrency currency;
    private final ResourceBundle sentences;

    /// @param locale English gives English sentences; any other language gives Korean ones
    TimelineTexts(Locale locale, ZoneId zone, ShopCurrency currency) {
        this.locale =
                locale.getLanguage().equals(Locale.ENGLISH.getLanguage())
                        ? Locale.ENGLISH
                        : Locale.KOREAN;
        this.zone = zone;
        this.currency = currency;
        this.sentences =
                ResourceBundle.getBundle(
                        getClass().getPackageName() + ".timeline",
                        this.locale,
                        Control.getNoFallbackControl(Control.FORMAT_PROPERTIES));
    }

    /// @throws java.util.MissingResourceException if there is no such sentence
    String sentence(String key, Object... values) {
        return String.format(locale, sentences.getString(key), values);
    }

    String of(LocalizedText text) {
        return locale.equals(Locale.KOREAN) ? text.ko() : text.en();
    }

    String money(long amount) {
        return currency.format(amount, locale);
    }

    /// The time of day, with its date if that is not the date of `now`.
    String time(Instant at, Instant now) {
        boolean korean = locale.equals(Locale.KOREAN);
        boolean today = at.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
        var date = today ? "" : korean ? "M월 d일 " : "d MMMM, ";
        return DateTimeFormatter.ofPattern(date + (korean ? "a h:mm" : "HH:mm zzz"), locale)
                .withZone(zone)
                .format(at);
    }
}
