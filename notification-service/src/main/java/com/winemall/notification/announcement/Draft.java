package com.winemall.notification.announcement;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the merchant has written and chosen. It is about either a sale or some wines.
///
/// @param eventId of a release or an allocation
/// @param productIds of wines on the shelf
/// @param groupId of the customers who get it; absent for all customers
@Schema(name = "AnnouncementDraft")
record Draft(
        @NotNull @Valid Subject subject,
        @NotNull @Valid Words message,
        @Nullable UUID eventId,
        @Nullable @Size(max = Draft.WINES_MAX) List<@NotNull UUID> productIds,
        @Nullable UUID groupId)
        implements StrictBody {

    static final int WINES_MAX = 6;

    /// The template puts this mark before the subject, and it must not be there twice.
    private static final Pattern ADVERTISING_MARK =
            Pattern.compile("^\\s*[(\\[]\\s*광\\s*고\\s*[)\\]]\\s*(?=\\S)");

    List<ProductId> wines() {
        return productIds == null
                ? List.of()
                : productIds.stream().distinct().map(ProductId::new).toList();
    }

    /// @throws ProblemException if a text is missing, or the draft is not about exactly one thing
    void requireComplete() {
        if (isBlank(subject.ko()) && isBlank(subject.en())) {
            throw ProblemException.invalid("subject", "must have a text in ko or en");
        }
        if (isBlank(message.ko()) && isBlank(message.en())) {
            throw ProblemException.invalid("message", "must have a text in ko or en");
        }
        if ((eventId == null) == wines().isEmpty()) {
            throw ProblemException.invalid(
                    "eventId", "must be given if and only if there are no productIds");
        }
    }

    /// Customers whose language has no text get the other one.
    private static LocalizedText inBothLanguages(@Nullable String ko, @Nullable String en) {
        return new LocalizedText(
                Objects.requireNonNull(isBlank(ko) ? en : ko).strip(),
                Objects.requireNonNull(isBlank(en) ? ko : en).strip());
    }

    private static boolean isBlank(@Nullable String text) {
        return text == null || text.isBlank();
    }

    @Schema(name = "AnnouncementSubject")
    record Subject(@Nullable @Size(max = 100) String ko, @Nullable @Size(max = 100) String en) {

        LocalizedText text() {
            var text = inBothLanguages(ko, en);
            return new LocalizedText(
                    ADVERTISING_MARK.matcher(text.ko()).replaceFirst(""),
                    ADVERTISING_MARK.matcher(text.en()).replaceFirst(""));
        }
    }

    @Schema(name = "AnnouncementMessage")
    record Words(@Nullable @Size(max = 2_000) String ko, @Nullable @Size(max = 2_000) String en) {

        LocalizedText text() {
            return inBothLanguages(ko, en);
        }
    }
}
