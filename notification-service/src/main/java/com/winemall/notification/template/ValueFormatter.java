package com.winemall.notification.template;

import com.samskivert.mustache.Mustache;
import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.Quantity;
import com.winemall.notification.content.TimeOfDay;
import com.winemall.notification.mail.MailLanguage;
import com.winemall.settings.ShopCurrency;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/// Formats money, times and numbers in one language. `mail/<language>/sentences.properties` has the
/// patterns of times, and a sentence for each constant of an enum.
final class ValueFormatter implements Mustache.Formatter {

    private final MailLanguage language;
    private final ShopCurrency currency;
    private final ResourceBundle sentences;
    private final DateTimeFormatter dateTime;
    private final DateTimeFormatter timeOfDay;

    ValueFormatter(MailLanguage language, ZoneId zone, ShopCurrency currency) {
        this.language = language;
        this.currency = currency;
        this.sentences =
                ResourceBundle.getBundle("mail." + language.tag() + ".sentences", Locale.ROOT);
        this.dateTime = times("Instant", zone);
        this.timeOfDay = times("TimeOfDay", zone);
    }

    private DateTimeFormatter times(String pattern, ZoneId zone) {
        return DateTimeFormatter.ofPattern(sentences.getString(pattern), language.locale())
                .withZone(zone);
    }

    @Override
    public CharSequence format(Object value) {
        return switch (value) {
            case Amount amount -> currency.format(amount.units(), language.locale());
            case Instant instant -> dateTime.format(instant);
            case TimeOfDay time -> timeOfDay.format(time.at());
            case Quantity quantity -> words(quantity);
            case Duration duration -> words(duration);
            case Integer number -> String.format(language.locale(), "%,d", number);
            case LocalizedText text -> language == MailLanguage.KO ? text.ko() : text.en();
            case Enum<?> constant -> sentence(constant);
            default -> value.toString();
        };
    }

    private String words(Quantity quantity) {
        int count = quantity.units().count();
        var key =
                (quantity.packSize() == null ? "Quantity.bottle" : "Quantity.case")
                        + (count == 1 ? "" : "s");
        return String.format(
                language.locale(), sentences.getString(key), count, quantity.packSize());
    }

    /// Formats a duration in its largest fitting unit, rounded down. Thirty seconds are added
    /// first, so that the time the message was under way does not turn 10 minutes into 9.
    private String words(Duration duration) {
        var about = duration.plusSeconds(30);
        if (about.toDays() >= 3) {
            return sentences.getString("Duration.days").formatted(about.toDays());
        }
        if (about.toHours() >= 2) {
            return sentences.getString("Duration.hours").formatted(about.toHours());
        }
        return about.toMinutes() >= 2
                ? sentences.getString("Duration.minutes").formatted(about.toMinutes())
                : sentences.getString("Duration.minute");
    }

    /// @throws IllegalStateException if a constant of one of the enums has no sentence
    void requireSentences(Stream<Class<? extends Enum<?>>> types) {
        types.flatMap(type -> Arrays.stream(type.getEnumConstants())).forEach(this::sentence);
    }

    private String sentence(Enum<?> constant) {
        var key = constant.getDeclaringClass().getSimpleName() + "." + constant.name();
        if (!sentences.containsKey(key)) {
            throw new IllegalStateException("no sentence for " + key + " in " + language);
        }
        return sentences.getString(key);
    }
}
