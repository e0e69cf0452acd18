package com.winemall.notification.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponProblem;
import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailLanguage;
import com.winemall.settings.ShopCurrency;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/// The templates of one language: for each kind `<kind>.html`, and `<kind>.txt` with the subject in
/// its first line. The service does not start if a file or a sentence is missing.
final class MailTemplates {

    private static final String SUBJECT = "Subject: ";
    private static final String END_OF_SUBJECT = "\n\n";

    private final String directory;
    private final Map<MailKind, MailTemplate> templates = new EnumMap<>(MailKind.class);

    MailTemplates(MailLanguage language, ZoneId zone, ShopCurrency currency) {
        this.directory = "/mail/" + language.tag() + "/";
        var formatter = new ValueFormatter(language, zone, currency);
        formatter.requireSentences(Stream.of(CancelReason.class, CouponProblem.class));
        var compiler =
                Mustache.compiler()
                        .withFormatter(formatter)
                        .withLoader(file -> new StringReader(Styles.inline(read(file))))
                        // A shop that is being set up has not named its seller yet.
                        .nullValue("")
                        .emptyStringIsFalse(true);
        for (var kind : MailKind.values()) {
            templates.put(kind, compile(kind, compiler));
        }
    }

    MailTemplate of(MailKind kind) {
        return Objects.requireNonNull(templates.get(kind));
    }

    private MailTemplate compile(MailKind kind, Mustache.Compiler compiler) {
        var plain = compiler.escapeHTML(false);
        var file = kind.templateName() + ".txt";
        var text = read(file);
        int end = text.indexOf(END_OF_SUBJECT);
        if (!text.startsWith(SUBJECT) || end < 0) {
            throw new IllegalStateException(directory + file + " has no subject");
        }
        return new MailTemplate(
                plain.compile(text.substring(SUBJECT.length(), end)),
                plain.compile(text.substring(end + END_OF_SUBJECT.length())),
                compiler.loadTemplate(kind.templateName() + ".html"));
    }

    private String read(String file) {
        try {
            return new ClassPathResource(directory + file, MailTemplates.class)
                    .getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record MailTemplate(Template subject, Template text, Template html) {}
}
