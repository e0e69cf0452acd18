package com.winemall.notification.content;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Units;
import com.winemall.contracts.pricing.PromoCode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Emails to a customer who has a backorder, or is on a waitlist or the list of an allocation.
public sealed interface OfferEmail extends EmailContent {

    /// About a sale or a waitlist. Its email names the wine, if there is one and its title is
    /// known.
    sealed interface AboutOffer extends OfferEmail {

        /// The name of the sale, of the coupon campaign, or of the wine.
        String name();

        @Nullable LocalizedText wine();

        default LocalizedText title() {
            return Objects.requireNonNullElse(wine(), LocalizedText.of(name()));
        }

        /// Returns the merchant's name for the sale, or null if the title says the same.
        default @Nullable String saleName() {
            return title().byLanguage().containsValue(name()) ? null : name();
        }
    }

    /// @param message the merchant's words; absent if a release was closed or deleted before it
    ///   opened
    /// @param othersStay true if only this wine of an offer was cancelled
    record SaleCancelled(
            String name, @Nullable String message, @Nullable LocalizedText wine, boolean othersStay)
            implements AboutOffer {}

    /// @param path the path of the page that shows the queue position
    /// @param forCoupon true if the waitlist is for a coupon, false if it is for wine
    record WaitStarted(
            String name,
            long position,
            String path,
            boolean forCoupon,
            @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// The waitlist has ended without wine or a coupon for the customer.
    ///
    /// @param forCoupon true if the waitlist was for a coupon, false if it was for wine
    record WaitlistClosed(String name, boolean forCoupon, @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// A customer on a campaign's waitlist got a coupon.
    ///
    /// @param validUntil the expiry time, exclusive
    record CouponArrived(String campaignName, PromoCode couponCode, Instant validUntil)
            implements OfferEmail {}

    /// Staff have revoked a coupon that the customer had not used.
    record CouponRevoked(String campaignName) implements OfferEmail {}

    /// About a customer's shares. One wine is named in a sentence, and several in a table.
    sealed interface AboutShares extends AboutOffer {

        List<Share> shares();

        @Nullable Integer minimumBottles();

        default @Nullable Quantity minimum() {
            return Quantity.ofBottles(minimumBottles());
        }

        /// Returns null if there are several wines.
        default @Nullable Share only() {
            return shares().size() == 1 ? shares().getFirst() : null;
        }

        default boolean hasShare() {
            return shares().stream().anyMatch(Share::hasUnits);
        }

        @Override
        default @Nullable LocalizedText wine() {
            var only = only();
            return only == null ? null : only.wine();
        }
    }

    /// @param quantity the allocated quantity; 0 if the customer can only request bottles
    /// @param unitMl the millilitres in one unit, for the price per litre
    record Share(
            ProductId productId,
            @Nullable LocalizedText wine,
            int quantity,
            Amount price,
            @Nullable Integer packSize,
            @Nullable Integer unitMl) {

        public @Nullable Amount perLitre() {
            return unitMl == null ? null : price.perLitre(unitMl);
        }

        public Quantity units() {
            return new Quantity(new Units(quantity), packSize);
        }

        public boolean hasUnits() {
            return quantity > 0;
        }

        public boolean isOne() {
            return quantity == 1;
        }
    }

    /// @param message the merchant's words
    record AllocationOffered(
            String name,
            List<Share> shares,
            @Nullable Integer minimumBottles,
            Instant until,
            @Nullable String message)
            implements AboutShares {}

    record AllocationReminder(
            String name, List<Share> shares, @Nullable Integer minimumBottles, Instant until)
            implements AboutShares {}

    record AllocationWithdrawn(String name, @Nullable LocalizedText wine) implements AboutOffer {}

    /// @param path the path of the ballot page
    /// @param receipt a compact JWS of the entry
    record BallotEntered(
            String name,
            String path,
            List<EnteredItem> items,
            Instant at,
            Instant listClosesAt,
            Instant drawAt,
            String receipt)
            implements OfferEmail {}

    record EnteredItem(@Nullable LocalizedText wine, Quantity units) {}

    /// @param path the path of the ballot page
    record BallotEntryWithdrawn(String name, String path, Instant at) implements OfferEmail {}

    /// @param path the path of the ballot page
    /// @param receipt a compact JWS of `listHash`
    record BallotListed(String name, String path, String listHash, Instant drawAt, String receipt)
            implements OfferEmail {}

    /// @param path the path of the ballot page
    /// @param until when the last unpaid bottles go to the next lots
    record BallotLost(
            String name, String path, Instant until, boolean excluded, @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// @param getsSome whether the customer has an order for a part of the win
    /// @param until when the last unpaid bottles go to the next lots
    record BallotWinReduced(
            String name, String path, boolean getsSome, Instant until, @Nullable LocalizedText wine)
            implements AboutOffer {}

    /// @param reason the words of staff
    /// @param until when the list closes, and the exclusion becomes final
    record BallotEntryExcluded(String name, String path, @Personal String reason, Instant until)
            implements OfferEmail {}

    record BallotEntryReadmitted(String name, String path) implements OfferEmail {}

    record AllocationRequestNotGranted(String name, @Nullable LocalizedText wine)
            implements AboutOffer {}
}
