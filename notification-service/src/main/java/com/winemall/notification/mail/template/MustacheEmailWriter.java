package com.winemall.notification.mail.template;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import com.samskivert.mustache.Template;
import com.winemall.notification.mail.ClaimedMail;
import com.winemall.notification.mail.Email;
import com.winemall.notification.mail.EmailWriter;
import com.winemall.notification.mail.MailContent;
import com.winemall.notification.mail.MailKind;
import com.winemall.notification.mail.MailLanguage;
import com.winemall.notification.mail.MailTexts;
import com.winemall.notification.mail.UnsubscribeLinks;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.Merchant;
import com.winemall.settings.ShopCurrency;
import com.winemall.settings.ShopUrl;
import java.io.StringWriter;
import java.net.URI;
import java.text.Normalizer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Renders mails with Mustache. The variables are the components of the mail's [MailContent] and of
/// [Context].
@Component
class MustacheEmailWriter implements EmailWriter, MailTexts {

    /// Components of [MailContent] that only the recipient may know.
    private static final Set<String> SECRETS = Set.of("token", "code");

    private static final String MASK = "…";

    /// Names of wines and campaigns must not add lines to the subject.
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cntrl}+");

    private static final Pattern LINK =
            Pattern.compile(
                    "[/\\\\:@]|www|[\\p{L}\\p{N}]\\p{Cf}*[.。]\\p{Cf}*[\\p{L}\\p{N}]",
                    CASE_INSENSITIVE);

    private final Map<MailLanguage, MailTemplates> templates = new EnumMap<>(MailLanguage.class);
    private final JsonMapper json = JsonMapper.builder().build();
    private final URI shop;
    private final Merchant merchant;
    private final ConsumerLaw law;
    private final UnsubscribeLinks links;

    /// @throws com.winemall.settings.InvalidSetting if the merchant is not named
    MustacheEmailWriter(
            ShopUrl url,
            Merchant merchant,
            ConsumerLaw law,
            UnsubscribeLinks links,
            ShopCurrency currency) {
        for (var language : MailLanguage.values()) {
            templates.put(language, new MailTemplates(language, law.zone(), currency));
        }
        this.shop = url.base();
        this.merchant = merchant.require(law);
        this.law = law;
        this.links = links;
    }

    @Override
    public Email write(ClaimedMail mail) {
        var recipient = mail.recipient();
        MailContent content = json.readValue(mail.content(), mail.kind().contentType());
        var unsubscribe =
                content instanceof MailContent.Restock restock && mail.customer() != null
                        ? links.to(mail.customer(), restock.productId())
                        : null;
        var context =
                new Context(
                        nameWithoutLink(recipient.name()),
                        recipient.address(),
                        shop,
                        merchant,
                        law,
                        unsubscribe);
        var template = Objects.requireNonNull(templates.get(recipient.language())).of(mail.kind());
        var subject = render(template.subject(), content, context);
        return new Email(
                mail.id(),
                mail.kind(),
                recipient.address(),
                CONTROL_CHARACTERS.matcher(subject).replaceAll(" ").strip(),
                render(template.text(), content, context),
                render(template.html(), content, context),
                unsubscribe);
    }

    @Override
    public String read(
            MailKind kind, String content, @Nullable String name, MailLanguage language) {
        var masked = (ObjectNode) json.readTree(content);
        SECRETS.stream().filter(masked::has).forEach(secret -> masked.put(secret, MASK));
        return render(
                Objects.requireNonNull(templates.get(language)).of(kind).text(),
                json.treeToValue(masked, kind.contentType()),
                new Context(nameWithoutLink(name), null, shop, merchant, law, null));
    }

    /// Null if mail programs could turn the name into a link: people choose their names themselves,
    /// and may have signed up with another person's address.
    private static @Nullable String nameWithoutLink(@Nullable String name) {
        return name == null || LINK.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC)).find()
                ? null
                : name;
    }

    private static String render(Template template, MailContent content, Context context) {
        var text = new StringWriter();
        template.execute(content, context, text);
        return text.toString();
    }

    /// @param sentTo null when the mail is rendered for an operator to read
    private record Context(
            @Nullable String addressee,
            @Nullable String sentTo,
            URI shop,
            Merchant merchant,
            ConsumerLaw law,
            @Nullable URI unsubscribe) {}
}
