package com.winemall.notification.content;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.clients.api.order.SaleStory;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Emails that notify a customer of a wine that is on sale, or soon will be.
public sealed interface NoticeEmail extends EmailContent {

    /// @param available the number of units for sale when the product came back into stock
    record Restock(ProductId productId, LocalizedText title, int available)
            implements NoticeEmail {}

    /// A release is about to open to the customer.
    ///
    /// @param lotteryFrom when the lottery begins to take entries; absent if that is only a moment
    ///   before the opening
    /// @param open true if the release had already opened when the email was written
    /// @param moved true if the customer was notified of another time before
    /// @param requested true if the customer requested this reminder, and false if the customer has
    ///   a restock notice for the wine
    /// @param otherWines the offer's other wines; `wine` is its first, or the one with the
    ///   back-in-stock subscription
    /// @param offerName the offer name; absent for a sale of one wine
    /// @param entriesUntil the entry deadline; absent unless it is a ballot
    record ReleaseReminder(
            SaleId releaseId,
            FeaturedWine wine,
            Instant opensAt,
            @Nullable Instant lotteryFrom,
            @Nullable AccountLimits limits,
            boolean open,
            boolean moved,
            boolean requested,
            List<FeaturedWine> otherWines,
            @Nullable String offerName,
            @Nullable Instant entriesUntil)
            implements NoticeEmail {

        public LocalizedText heading() {
            return offerName == null ? wine.title() : LocalizedText.of(offerName);
        }

        public TimeOfDay openingTime() {
            return new TimeOfDay(opensAt);
        }
    }

    /// The merchant's marketing. It goes only to customers who have agreed to it.
    ///
    /// @param sale the announced sale, or null for catalogue products
    /// @param story the sale's description, if any
    /// @param test true if it goes to an address that staff have named
    @RecordBuilder
    record Announcement(
            LocalizedText subject,
            LocalizedText message,
            List<FeaturedWine> wines,
            @Nullable AnnouncedSale sale,
            @Nullable SaleStory story,
            boolean test)
            implements NoticeEmail, NeedsConsent, NoticeEmailAnnouncementBuilder.With {

        public Announcement {
            wines = List.copyOf(wines);
        }

        @Override
        public EmailKind kind() {
            return test ? EmailKind.ANNOUNCEMENT_TEST : EmailKind.ANNOUNCEMENT;
        }

        public Announcement asTest() {
            return withTest(true);
        }

        public static Announcement textOnly(LocalizedText subject, LocalizedText message) {
            return new Announcement(subject, message, List.of(), null, null, false);
        }

        /// @param release true for a release, false for an allocation
        /// @param opensToAllAt the general opening time; absent unless some customers can enter
        ///   earlier, at `opensAt`
        /// @param lotteryFrom when the first lottery begins to take entries; absent if that is only
        ///   a moment before the opening
        /// @param offerName the offer name; absent for a sale of one wine
        /// @param entriesUntil the entry deadline; absent unless it is a ballot
        public record AnnouncedSale(
                SaleId id,
                boolean release,
                Instant opensAt,
                @Nullable Instant opensToAllAt,
                Instant endsAt,
                @Nullable AccountLimits limits,
                @Nullable Instant lotteryFrom,
                @Nullable String offerName,
                @Nullable Instant entriesUntil) {

            public LocalizedText titleWith(List<FeaturedWine> wines) {
                return offerName == null ? wines.getFirst().title() : LocalizedText.of(offerName);
            }

            /// Compares the times that an email names. It does not name the end of a release.
            public boolean hasTimesOf(AnnouncedSale other) {
                return opensAt.equals(other.opensAt)
                        && Objects.equals(opensToAllAt, other.opensToAllAt)
                        && Objects.equals(lotteryFrom, other.lotteryFrom)
                        && Objects.equals(entriesUntil, other.entriesUntil)
                        && (release || endsAt.equals(other.endsAt));
            }
        }
    }

    /// A wine with its picture and its price.
    ///
    /// @param packSize the bottles in one unit; absent for single bottles
    /// @param supply the supply on offer; absent unless the wine is in a release or a ballot
    record FeaturedWine(
            ProductId productId,
            LocalizedText title,
            Amount price,
            Amount perLitre,
            @Nullable Integer packSize,
            @Nullable Supply supply) {

        public @Nullable Quantity pack() {
            return Quantity.ofBottles(packSize);
        }
    }

    /// How much of a wine a sale offers in all, and how much one customer may buy.
    record Supply(Quantity total, Quantity perCustomer) {}

    /// The accounts that a release admits. An account needs to meet only one of the conditions.
    record AccountLimits(@Nullable Instant confirmedBefore, boolean boughtBefore) {}
}
