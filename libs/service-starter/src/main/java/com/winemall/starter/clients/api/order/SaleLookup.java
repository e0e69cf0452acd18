package com.winemall.starter.clients.api.order;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.tokens.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An offer, as order-service describes it.
///
/// @param release false for an allocation, and true also for a ballot
/// @param items the wines on offer, excluding those cancelled individually
/// @param entriesUntil the entry deadline; absent unless it is a ballot
/// @param openings the openings, earliest first; the last one is for all customers
/// @param lottery how long before an opening the lottery takes entries
/// @param confirmedBefore the time before which an account must have been confirmed; absent for no
///   restriction
/// @param boughtBefore whether the release admits customers who have bought before
/// @param over true if it has ended, was closed or was cancelled
/// @param soldOut true if a release has no free unit, and keeps none for a later tier, or if a
///   ballot takes no more entries
/// @param cancellationMessage the merchant's message, if the sale was cancelled
/// @param story the sale's story; absent if the sale has none, and for an allocation, whose story
///   is only for the customers on its list
public record SaleLookup(
        SaleId id,
        boolean release,
        String name,
        List<Item> items,
        @Nullable Instant entriesUntil,
        List<Opening> openings,
        Instant endsAt,
        Duration lottery,
        @Nullable Instant confirmedBefore,
        boolean boughtBefore,
        boolean over,
        boolean soldOut,
        @Nullable String cancellationMessage,
        @Nullable SaleStory story) {

    public SaleLookup {
        items = List.copyOf(items);
        openings = List.copyOf(openings);
    }

    /// @param price the unit price in minor units; absent for the list price
    /// @param supply the quantity and purchase limit; absent for an allocation
    public record Item(ProductId productId, @Nullable Long price, @Nullable Supply supply) {}

    /// @param quantity the units of a wine that the sale offers in all
    /// @param perCustomer the units that a customer may buy once the sale is open to all
    public record Supply(int quantity, int perCustomer) {}

    public List<ProductId> wines() {
        return items.stream().map(Item::productId).toList();
    }

    public Instant firstOpening() {
        return openings.getFirst().at();
    }

    /// Returns when the sale opens to all customers.
    public Instant lastOpening() {
        return openings.getLast().at();
    }

    /// Returns the first opening after a given time at which such a customer can enter. If there is
    /// none, it returns the last opening.
    public Opening openingFor(Grade grade, Set<UUID> groups, Instant after) {
        return openingAmong(openings, grade, groups, after);
    }

    /// Like [#openingFor], for the openings that a sale had at an earlier time.
    public static Opening openingAmong(
            List<Opening> openings, Grade grade, Set<UUID> groups, Instant after) {
        return openings.stream()
                .filter(it -> it.includes(grade, groups) && it.at().isAfter(after))
                .findFirst()
                .orElse(openings.getLast());
    }

    /// Returns when the lottery of an opening begins to take entries, or null if that is only the
    /// second before it, as in every release.
    public @Nullable Instant lotteryBefore(Instant opening) {
        return lottery.toSeconds() > 1 ? opening.minus(lottery) : null;
    }

    /// The time from which a tier of customers can enter.
    ///
    /// @param blocked true if the sale will take no entries at that time, because it lacks units or
    ///   the shop is closed
    public record Opening(
            @Nullable Grade grade, @Nullable UUID groupId, Instant at, boolean blocked) {

        boolean includes(Grade customer, Set<UUID> groups) {
            return (grade == null || grade == customer)
                    && (groupId == null || groups.contains(groupId));
        }

        public static Opening toEveryone(Instant at, boolean blocked) {
            return new Opening(null, null, at, blocked);
        }
    }
}
