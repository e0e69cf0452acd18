package com.winemall.notification.template;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.notification.sending.EmailRenderer;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.PriceNote;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.colours.Palette;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.Merchant;
import java.net.URI;
import java.text.Normalizer;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Renders emails with Mustache. The variables are the components of the email's [EmailContent] and
/// of [Context].
@Component
class MustacheEmailRenderer implements EmailRenderer, EmailPreviewRenderer {

    /// Components of [EmailContent] that only the recipient may know.
    private static final Set<String> SECRETS = Set.of("token", "code");

    private static final String MASK = "…";

    /// Stands for the customer's name in a preview or a test, so that staff see the greeting.
    private static final String ANY_NAME = "○○○";

    private static final Pattern LINK =
            Pattern.compile(
                    "[/\\\\:@]|www|[\\p{L}\\p{N}]\\p{Cf}*[.。]\\p{Cf}*[\\p{L}\\p{N}]",
                    CASE_INSENSITIVE);

    private final Supplier<Function<Language, EmailTemplateRenderer>> templates;
    private final JsonMapper json = JsonMapper.builder().build();
    private final URI shop;
    private final CurrentSettings settings;
    private final UnsubscribeLinkService links;
    private final Clock clock;

    MustacheEmailRenderer(
            ShopUrl url, CurrentSettings settings, UnsubscribeLinkService links, Clock clock) {
        this.templates = settings.derive(MustacheEmailRenderer::compile);
        this.shop = url.base();
        this.settings = settings;
        this.links = links;
        // A missing template stops the start instead of the first email.
        for (var language : settings.get().offeredLanguages()) {
            var _ = templates.get().apply(language);
        }
        this.clock = clock;
    }

    private static Function<Language, EmailTemplateRenderer> compile(ShopSettings settings) {
        Map<Language, EmailTemplateRenderer> compiled = new ConcurrentHashMap<>();
        return language ->
                compiled.computeIfAbsent(
                        language,
                        _ ->
                                new EmailTemplateRenderer(
                                        language, settings.zone(), settings.currency()));
    }

    @Override
    public RenderedEmail render(ClaimedEmail email) {
        var recipient = email.recipient();
        EmailContent content = json.readValue(email.content(), email.kind().contentType());
        if (Transfer.isSuspendedFor(content, settings.get())) {
            throw new HeldException("an administrator has to confirm the bank account");
        }
        var unsubscribe = unsubscribeLink(email, content);
        var name = email.kind() == EmailKind.ANNOUNCEMENT_TEST ? ANY_NAME : recipient.name();
        var context =
                context(
                        content,
                        name,
                        recipient.address(),
                        unsubscribe,
                        claimLink(email),
                        recipient.guest() || recipient.unclaimed());
        var rendered = render(email.kind(), recipient.language(), content, context);
        return new RenderedEmail(
                email.id(),
                email.kind(),
                recipient.address(),
                rendered.subject(),
                rendered.text(),
                rendered.html(),
                unsubscribe,
                email.kind().isAboutOrder() ? forStaff(email, context, rendered.text()) : null,
                context.transfer() == null ? List.of() : context.transfer().attachments());
    }

    /// An email is rendered a second time only if it has something that staff must not read.
    private String forStaff(ClaimedEmail email, Context context, String text) {
        var recipient = email.recipient();
        boolean hasPrivateParts =
                recipient.unclaimed()
                        || context.unsubscribe() != null
                        || text.contains(recipient.address())
                        || SECRETS.stream().anyMatch(json.readTree(email.content())::hasNonNull);
        return hasPrivateParts
                ? read(email.kind(), email.content(), recipient.name(), recipient.language())
                : text;
    }

    @Override
    public String read(EmailKind kind, String content, @Nullable String name, Language language) {
        var tree = (ObjectNode) json.readTree(content);
        SECRETS.stream().filter(tree::hasNonNull).forEach(secret -> tree.put(secret, MASK));
        EmailContent masked = json.treeToValue(tree, kind.contentType());
        return render(kind, language, masked, contextForStaff(masked, name)).text();
    }

    @Override
    public EmailPreview preview(EmailContent content, Language language) {
        var context = contextForStaff(content, ANY_NAME);
        return render(content.kind(), language, content, context);
    }

    private EmailPreview render(
            EmailKind kind, Language language, EmailContent content, Context context) {
        return templates.get().apply(language).render(kind, content, context);
    }

    private @Nullable URI unsubscribeLink(ClaimedEmail email, EmailContent content) {
        if (content instanceof NoticeEmail.Restock restock && email.customer() != null) {
            return links.to(email.customer(), restock.productId());
        }
        if (content instanceof NoticeEmail.ReleaseReminder reminder
                && !reminder.requested()
                && email.customer() != null) {
            return links.to(email.customer(), reminder.wine().productId());
        }
        return content instanceof EmailContent.NeedsConsent
                ? links.fromMarketing(email.recipient())
                : null;
    }

    /// Offers are often forwarded, so this link does not open the account. Its page sends a link
    /// that does to the customer's own address. An order's page offers a login link instead.
    private @Nullable URI claimLink(ClaimedEmail email) {
        return email.recipient().unclaimed() && !email.kind().isAboutOrder()
                ? URI.create(shop + "/claim?customer=" + email.customer())
                : null;
    }

    /// Omits the recipient's address and personal links.
    private Context contextForStaff(EmailContent content, @Nullable String name) {
        return context(content, name, null, null, null, false);
    }

    private Context context(
            EmailContent content,
            @Nullable String name,
            @Nullable String sentTo,
            @Nullable URI unsubscribe,
            @Nullable URI claim,
            boolean logsInByLink) {
        var now = settings.get();
        return new Context(
                nameWithoutLink(name),
                sentTo,
                shop,
                now.branding().name(),
                now.branding().logoPath(),
                now.branding().palette().light(),
                now.merchant(),
                now.law(),
                Optional.ofNullable(PriceNote.of(now))
                        .filter(it -> it.includesVat() || it.plusDelivery())
                        .orElse(null),
                now.notices().applicableUnder(now.law()).stream()
                        .filter(it -> it.kind().display() == PrescribedNotice.Display.TEXT)
                        .map(LegalNotice::content)
                        .toList(),
                Transfer.requestedBy(content, now),
                content instanceof OrderEmail.PaymentRequest request
                        ? request.timeToPayAt(clock.instant())
                        : null,
                now.paymentMethods().offers(PaymentMethod.AT_PICKUP)
                        || now.paymentMethods().offers(PaymentMethod.TRANSFER),
                now.age().adultCheck() != AdultsOnly.ACCESS,
                unsubscribe,
                claim,
                logsInByLink ? "?guest" : "");
    }

    /// Null if email clients could turn the name into a link: people choose their names themselves,
    /// and may have signed up with another person's address.
    private static @Nullable String nameWithoutLink(@Nullable String name) {
        return name == null || LINK.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC)).find()
                ? null
                : name;
    }

    /// @param sentTo the recipient's address; null when rendering for an operator
    /// @param shopName a Korean particle depends on the last letter of the word before it, so only
    ///   `의`, `에` and `에서`, which have one form, may follow this name
    /// @param logo its path; null if the shop has none
    /// @param priceNote null if there is nothing to say beside the price of an offer
    /// @param prescribedTexts the notices that the layout shows below the seller
    /// @param transfer the bank transfer details, if the email requests one
    /// @param timeToPay the time that is left at this attempt, if a payment request states it
    /// @param showsWines false if only adults may see the wines. An email client cannot log in to
    ///   load their images
    /// @param claim the link to claim an imported account, shown by the layout
    /// @param orderQuery the query of a link to an order. That of a guest or an unclaimed account
    ///   makes the page offer a login link instead of a password form
    private record Context(
            @Nullable String addressee,
            @Nullable String sentTo,
            URI shop,
            String shopName,
            @Nullable String logo,
            Palette.Shades colours,
            Merchant merchant,
            ConsumerLaw law,
            @Nullable PriceNote priceNote,
            List<LocalizedText> prescribedTexts,
            @Nullable Transfer transfer,
            @Nullable Duration timeToPay,
            boolean offersOfflinePayment,
            boolean showsWines,
            @Nullable URI unsubscribe,
            @Nullable URI claim,
            String orderQuery) {}
}
