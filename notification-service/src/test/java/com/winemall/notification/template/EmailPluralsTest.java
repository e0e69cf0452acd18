package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.claimed;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.language.Languages;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Renders each email twice: once with [#MANY] for all its numbers, and once with 1. A word that
/// follows the number in both has no plural form.
class EmailPluralsTest {

    /// No date, amount or id of the samples has this number.
    private static final int MANY = 47;

    /// It finds nothing in Korean, which has no plural and puts no space after a number.
    private static final Pattern WORD_AFTER_MANY = Pattern.compile("\\b" + MANY + "\\h(\\p{L}+)");

    /// These words are the same after 1 as after 2.
    private static final Set<String> INVARIABLE = Set.of("x", "of", "dans", "Artikel");

    @ParameterizedTest
    @EnumSource
    void each_count_has_a_plural_form(EmailKind kind) throws ReflectiveOperationException {
        for (var language : Languages.all()) {
            for (int listSize : List.of(1, 2)) {
                for (boolean flag : List.of(true, false)) {
                    for (boolean hasOptional : List.of(true, false)) {
                        var many = new SampleEmails(MANY, listSize, flag, hasOptional);
                        var one = new SampleEmails(1, listSize, flag, hasOptional);

                        assertThat(sameWords(text(kind, many, language), text(kind, one, language)))
                                .as("the words after 1 in %s/%s", language, kind.templateName())
                                .isEmpty();
                    }
                }
            }
        }
    }

    private static List<String> sameWords(String withMany, String withOne) {
        return WORD_AFTER_MANY
                .matcher(withMany)
                .results()
                .map(it -> it.group(1))
                .filter(word -> !INVARIABLE.contains(word))
                .filter(word ->
                        Pattern.compile("\\b1\\h" + word + "(?!\\p{L})").matcher(withOne).find())
                .toList();
    }

    private static String text(EmailKind kind, SampleEmails samples, Language language)
            throws ReflectiveOperationException {
        var recipient = new Recipient("ada@b.example", "Ada", language);
        var email =
                TestEmails.RENDERER.render(
                        claimed(kind, samples.of(kind.contentType()), recipient));
        return email.subject() + "\n" + email.text();
    }
}
