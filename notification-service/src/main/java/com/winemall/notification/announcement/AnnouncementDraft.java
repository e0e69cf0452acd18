package com.winemall.notification.announcement;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.settings.language.Languages;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The content and audience of an announcement about a sale, products or neither.
///
/// @param subject the email subject, by language code
/// @param message the message text, by language code
/// @param saleId the ID of the release or allocation to announce
/// @param productIds the IDs of the catalogue products to announce
/// @param groupId the ID of the recipient customer group; absent for all customers
record AnnouncementDraft(
        @NotNull
                @Schema(implementation = AnnouncementSubject.class)
                @JsonInclude(content = NON_NULL)
                SortedMap<String, @Nullable String> subject,
        @NotNull
                @Schema(implementation = AnnouncementMessage.class)
                @JsonInclude(content = NON_NULL)
                SortedMap<String, @Nullable String> message,
        @Nullable UUID saleId,
        @Nullable @Size(max = AnnouncementDraft.WINES_MAX) List<@NotNull UUID> productIds,
        @Nullable UUID groupId)
        implements StrictBody {

    static final int WINES_MAX = 6;

    private static final int SUBJECT_MAX = 100;
    private static final int MESSAGE_MAX = 2_000;

    /// The template puts this mark before the subject, and it must not be there twice.
    private static final Pattern ADVERTISING_MARK =
            Pattern.compile("^\\s*[(\\[]\\s*광\\s*고\\s*[)\\]]\\s*(?=\\S)");

    List<ProductId> wines() {
        return productIds == null
                ? List.of()
                : productIds.stream().distinct().map(ProductId::new).toList();
    }

    LocalizedText subjectText() {
        return text(subject).map(it -> ADVERTISING_MARK.matcher(it).replaceFirst(""));
    }

    LocalizedText messageText() {
        return text(message);
    }

    /// @throws ProblemException if a text is missing or too long, or the draft is about both a sale
    ///   and products
    void requireComplete() {
        requireText("subject", subject, SUBJECT_MAX);
        requireText("message", message, MESSAGE_MAX);
        if (saleId != null && !wines().isEmpty()) {
            throw ProblemException.invalid("saleId", "must be absent if there are productIds");
        }
    }

    private static void requireText(
            String field, Map<String, @Nullable String> byCode, int lengthMax) {
        byCode.forEach((code, text) -> {
            if (Languages.find(code).isEmpty()) {
                throw ProblemException.invalid(field, "must have only languages of the shop");
            }
            if (text != null && text.length() > lengthMax) {
                throw ProblemException.invalid(
                        field + "." + code, "size must be between 0 and " + lengthMax);
            }
        });
        if (written(byCode).isEmpty()) {
            throw ProblemException.invalid(field, "must have a text in at least one language");
        }
    }

    /// Customers whose language has no text get the English one. If that is missing, too, they get
    /// a text that the merchant has written.
    private static LocalizedText text(Map<String, @Nullable String> byCode) {
        var texts = written(byCode);
        texts.putIfAbsent(Language.ENGLISH.code(), texts.sequencedValues().getFirst());
        return LocalizedText.ofCodes(texts);
    }

    private static SortedMap<String, String> written(Map<String, @Nullable String> byCode) {
        SortedMap<String, String> texts = new TreeMap<>();
        byCode.forEach((code, text) -> {
            if (text != null && !text.isBlank()) {
                texts.put(code, text.strip());
            }
        });
        return texts;
    }

    // These records only describe the two maps to OpenAPI, with the languages that every shop has.

    /// An announcement's subject in each language.
    ///
    /// @param ko the subject in Korean
    /// @param en the subject in English
    record AnnouncementSubject(
            @Nullable @Size(max = SUBJECT_MAX) String ko,
            @Nullable @Size(max = SUBJECT_MAX) String en) {}

    /// An announcement's message in each language.
    ///
    /// @param ko the message in Korean
    /// @param en the message in English
    record AnnouncementMessage(
            @Nullable @Size(max = MESSAGE_MAX) String ko,
            @Nullable @Size(max = MESSAGE_MAX) String en) {}
}
