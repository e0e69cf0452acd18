package com.winemall.notification.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.Language;
import com.winemall.notification.content.MailKind;
import com.winemall.settings.ShopCurrency;
import java.io.IOException;
import java.io.StringReader;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/// The templates of one language, which are the files `mail/<language>/<kind>.html` and the parts
/// that they include. A file that is not translated is taken from the English ones. The service
/// does not start if an English file or sentence is missing.
final class MailTemplates {

    private final Language language;
    private final Map<MailKind, Template> templates = new EnumMap<>(MailKind.class);

    MailTemplates(Language language, ZoneId zone, ShopCurrency currency) {
        this.language = language;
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
            templates.put(kind, compiler.loadTemplate(kind.templateName() + ".html"));
        }
    }

    Template of(MailKind kind) {
        return Objects.requireNonNull(templates.get(kind));
    }

    private String read(String file) throws IOException {
        var translated = resource(language, file);
        return (translated.exists() ? translated : resource(Language.ENGLISH, file))
                .getContentAsString(UTF_8);
    }

    private static ClassPathResource resource(Language language, String file) {
        return new ClassPathResource("/mail/" + language.code() + "/" + file, MailTemplates.class);
    }
}
