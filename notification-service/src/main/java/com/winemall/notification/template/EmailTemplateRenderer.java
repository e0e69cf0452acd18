package com.winemall.notification.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.template.EmailPreviewRenderer.EmailPreview;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.tokens.Role;
import java.io.IOException;
import java.io.StringReader;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.springframework.core.io.ClassPathResource;

/// The templates of one language, which are the files `email/<language>/<kind>.html` and the parts
/// that they include. A file that is not translated is taken from the English ones. The service
/// does not start if an English file or sentence is missing.
final class EmailTemplateRenderer {

    /// Names of wines and campaigns must not add lines to the subject.
    private static final Pattern SPACES = Pattern.compile("[\\p{Cntrl} ]+");

    /// This is room for about 200 usual shapes.
    private static final int CACHED_CHARACTERS_MAX = 1_000_000;

    /// The sources by language and file. Each template includes the layout, and all are compiled
    /// again when the shop's settings change.
    private static final Map<String, String> SOURCES = new ConcurrentHashMap<>();

    private final Language language;
    private final Map<EmailKind, Template> templates = new EnumMap<>(EmailKind.class);

    /// Parsing an email's HTML takes longer than all the rest of its rendering.
    private final LoadingCache<String, Derived> byShape =
            Caffeine.newBuilder()
                    .maximumWeight(CACHED_CHARACTERS_MAX)
                    .weigher((String shape, Derived _) -> shape.length())
                    .executor(Runnable::run)
                    .build(Derived::from);

    EmailTemplateRenderer(Language language, ZoneId zone, ShopCurrency currency) {
        this.language = language;
        var formatter = new ValueFormatter(language, zone, currency);
        formatter.requireSentences(
                Stream.of(
                        CancelReason.class,
                        PromoCodeProblem.class,
                        WithdrawalReason.class,
                        SecurityChange.class,
                        Role.class));
        var compiler =
                Mustache.compiler()
                        .withFormatter(formatter)
                        .withEscaper(TemplateOutput.ESCAPER)
                        .withLoader(file -> new StringReader(source(file)))
                        // A shop that is being set up has not named its seller yet.
                        .nullValue("")
                        .emptyStringIsFalse(true);
        for (var kind : EmailKind.values()) {
            templates.put(kind, compiler.loadTemplate(kind.templateName() + ".html"));
        }
    }

    /// The template makes the HTML. Its title is the subject, and the plain text is derived from
    /// it.
    ///
    /// @param context the template variables in addition to the content
    EmailPreview render(EmailKind kind, EmailContent content, Object context) {
        var output = new TemplateOutput();
        Objects.requireNonNull(templates.get(kind)).execute(content, context, output);
        var derived = byShape.get(output.shape());
        var subject = SPACES.matcher(output.fill(derived.subject())).replaceAll(" ").strip();
        return new EmailPreview(subject, output.fill(derived.text()), output.html());
    }

    private String source(String file) throws IOException {
        var key = language.code() + "/" + file;
        var source = SOURCES.get(key);
        if (source == null) {
            source = StyleInliner.inline(read(file));
            SOURCES.put(key, source);
        }
        return source;
    }

    private String read(String file) throws IOException {
        var translated = resource(language, file);
        return (translated.exists() ? translated : resource(Language.ENGLISH, file))
                .getContentAsString(UTF_8);
    }

    private static ClassPathResource resource(Language language, String file) {
        return new ClassPathResource(
                "/email/" + language.code() + "/" + file, EmailTemplateRenderer.class);
    }

    /// The subject and the plain text of a [shape][TemplateOutput], with its placeholders.
    private record Derived(String subject, String text) {

        static Derived from(String shape) {
            var document = Jsoup.parse(shape);
            return new Derived(document.title(), PlainText.of(document));
        }
    }
}
