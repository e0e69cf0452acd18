package com.winemall.notification.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.Language;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.sending.AttachmentClient;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Messages;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.settings.sections.Merchant;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.ShopFileLookupApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.json.JsonMapper;

/// Supplies the attachments of an order confirmation: the order's version of the terms, the
/// withdrawal form and the legal guarantee notice. The law requires them on a durable medium
/// (Directive 2011/83, articles 6(1) and 8(7); Korean E-commerce Act, article 13(2)), and a link to
/// a website is not one (Court of Justice, C-49/11 Content Services).
///
/// No file has personal data, so each is built once per language and then served from memory.
@Component
class ContractFileClient implements AttachmentClient {

    private static final Logger log = LoggerFactory.getLogger(ContractFileClient.class);
    private static final Messages TEXTS = Messages.named("contract-files");
    private static final int FILES_MAX = 64;

    /// Without it, some viewers guess another encoding for a saved text file.
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final ServiceClientFactory clients;
    private final CurrentSettings settings;

    /// Concurrent emails share one future, and so one request. A failed request is not cached.
    private final AsyncCache<Key, Result> files =
            Caffeine.newBuilder().maximumSize(FILES_MAX).buildAsync();

    ContractFileClient(ServiceClientFactory clients, CurrentSettings settings) {
        this.clients = clients;
        this.settings = settings;
    }

    @Override
    public List<Attachment> of(ClaimedEmail email) throws UnavailableException {
        if (email.kind() != EmailKind.ORDER_PAID) {
            return List.of();
        }
        var contract =
                JsonMapper.shared()
                        .readValue(email.content(), OrderEmail.OrderPaid.class)
                        .contract();
        if (contract.replaces() != null) {
            return List.of();
        }
        var shop = settings.get();
        var language = email.recipient().language();
        List<Attachment> found = new ArrayList<>();
        var version = contract.termsVersion();
        if (version != null) {
            add(found, email, version, () -> terms(version, language));
        }
        add(found, email, shop.merchant(), () -> withdrawalForm(shop.merchant(), language));
        for (var notice : shop.notices().applicableUnder(shop.law())) {
            if (notice.kind().display() == PrescribedNotice.Display.EXPANDABLE) {
                add(found, email, notice, () -> artwork(notice, language));
            }
        }
        return List.copyOf(found);
    }

    /// @param source the value that the file is built from, apart from the language
    private void add(
            List<Attachment> found, ClaimedEmail email, Object source, Supplier<Attachment> build)
            throws UnavailableException {
        var key = new Key(source, email.recipient().language());
        var future = files.get(key, (_, _) -> load(build));
        var result = future.join();
        if (result instanceof Result.Found(var file)) {
            found.add(file);
            return;
        }
        files.asMap().remove(key, future);
        if (result instanceof Result.Unavailable(var cause)) {
            throw new UnavailableException(
                    "the terms or a notice could not be fetched from order-service (%s)"
                            .formatted(cause));
        }
        log.atWarn()
                .addKeyValue("emailId", email.id())
                .addKeyValue("orderId", email.cause())
                .log("terms or notice not found; order confirmation is sent without the file");
    }

    private static CompletableFuture<Result> load(Supplier<Attachment> build) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new Result.Found(build.get());
                    } catch (HttpClientErrorException.NotFound _) {
                        return new Result.NotFound();
                    } catch (RestClientException e) {
                        return new Result.Unavailable(
                                e.getMostSpecificCause().getClass().getSimpleName());
                    }
                },
                Thread::startVirtualThread);
    }

    private Attachment terms(String version, Language language) {
        var current = settings.get().texts().terms();
        var text =
                current != null && current.version().equals(version)
                        ? current.text()
                        : lookups().terms(version);
        // Some email filters take further dots for a hidden extension.
        var name = TEXTS.get(language, "terms.file", version.replace('.', '-'));
        return textFile(
                name, TEXTS.get(language, "terms.heading", version) + "\n\n" + text.in(language));
    }

    private static Attachment withdrawalForm(Merchant seller, Language language) {
        var addressee =
                Stream.of(seller.name(), seller.address(), seller.email())
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(", "));
        return textFile(
                TEXTS.get(language, "form.file"), TEXTS.get(language, "form.text", addressee));
    }

    private Attachment artwork(LegalNotice notice, Language language) {
        var name = notice.content().in(language);
        var picture = lookups().picture(name);
        var kind = notice.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        var extension = name.substring(name.lastIndexOf('.'));
        return new Attachment(kind + extension, picture.type(), picture.content(), null);
    }

    private static Attachment textFile(String name, String text) {
        return new Attachment(
                name, "text/plain; charset=UTF-8", (BYTE_ORDER_MARK + text).getBytes(UTF_8), null);
    }

    private ShopFileLookupApi lookups() {
        return clients.withServiceKey(ShopFileLookupApi.class, ShopService.ORDERS);
    }

    private record Key(Object source, Language language) {}

    private sealed interface Result {

        record Found(Attachment file) implements Result {}

        /// The file was lost with the database. The confirmation does not wait, because it is also
        /// required by law.
        record NotFound() implements Result {}

        record Unavailable(String cause) implements Result {}
    }
}
