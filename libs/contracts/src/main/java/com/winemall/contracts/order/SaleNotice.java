package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An event of a customer's position on the waitlist of a release or on the list of an allocation,
/// or of an entry to a ballot.
///
/// `wine` is the title of the wine that an event is about. It is absent if that is not known, or if
/// the event is about several wines.
public sealed interface SaleNotice extends Notice {

    SaleId saleId();

    CustomerId customerId();

    /// The number with which the customer joined the waitlist. A customer who joins again gets a
    /// new one. An allocation counts its notices, and gives each one the next number.
    long ticket();

    String saleName();

    @Override
    default String key() {
        return customerId().toString();
    }

    /// The merchant cancelled a sale in which the customer took part or waited.
    ///
    /// @param ticket the 1-based number of the cancelled wine, or 0 if the whole offer was
    ///   cancelled
    /// @param message the merchant's message
    record SaleCancelled(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            String message,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}

    /// The customer gets no units: the sale closed, or fewer are left than the customer wanted.
    record WaitlistClosed(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}

    /// The customer was offered units of an allocation until a deadline. Resent if the quantity
    /// changes.
    ///
    /// @param shares one share per wine offered to the customer
    /// @param minimumBottles the minimum order size in bottles; absent if there is none
    /// @param message the merchant's message about the offer, if any
    record AllocationOffered(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            List<OfferedShare> shares,
            @Nullable Integer minimumBottles,
            Instant until,
            Instant at,
            @Nullable String message)
            implements SaleNotice {
        public AllocationOffered {
            shares = List.copyOf(shares);
        }
    }

    /// The allocation offer expires soon, and the customer has not decided.
    ///
    /// @param minimumBottles the minimum order size in bottles; absent if there is none
    record AllocationEnding(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            List<OfferedShare> shares,
            @Nullable Integer minimumBottles,
            Instant until,
            Instant at)
            implements SaleNotice {
        public AllocationEnding {
            shares = List.copyOf(shares);
        }
    }

    /// A customer's share of one wine of an allocation.
    ///
    /// @param quantity the offered units; 0 if the customer can only request some
    /// @param price the unit price in minor units
    /// @param packSize the bottles in one unit; absent for single bottles
    /// @param unitMl the millilitres in one unit, for the price per litre
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record OfferedShare(
            ProductId productId,
            @Nullable LocalizedText wine,
            int quantity,
            long price,
            @Nullable Integer packSize,
            @Nullable Integer unitMl) {}

    /// The merchant has taken the customer off the list of an allocation.
    record AllocationWithdrawn(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}

    /// The customer has entered a ballot, or has changed the entry.
    ///
    /// @param ticket the value of `at` in microseconds since the Unix epoch, so that each change
    ///   has a number of its own
    /// @param items the wines that the entry requests
    /// @param receipt a compact JWS with which the customer can prove the entry
    record BallotEntered(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            List<EnteredItem> items,
            Instant listClosesAt,
            Instant drawAt,
            String receipt,
            Instant at)
            implements SaleNotice {
        public BallotEntered {
            items = List.copyOf(items);
        }
    }

    /// The quantity of one wine that a ballot entry requests.
    ///
    /// @param packSize the bottles in one unit; absent for single bottles
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record EnteredItem(@Nullable LocalizedText wine, int quantity, @Nullable Integer packSize) {}

    /// The customer has withdrawn the entry to a ballot.
    ///
    /// @param ticket the value of `at` in microseconds since the Unix epoch
    record BallotEntryWithdrawn(
            SaleId saleId, CustomerId customerId, long ticket, String saleName, Instant at)
            implements SaleNotice {}

    /// The list of a ballot has closed, and has a line for the customer's entry.
    ///
    /// @param ticket the notice number; always 0, because each customer is notified once
    /// @param listHash the SHA-256 hash of the list's last line, in hexadecimal
    /// @param receipt a compact JWS of that hash
    record BallotListed(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            String listHash,
            Instant drawAt,
            String receipt,
            Instant at)
            implements SaleNotice {}

    /// The customer did not win in the ballot draw.
    ///
    /// @param ticket the notice number; always 0, because each customer is notified once
    /// @param until the time until which unpaid bottles pass to the next lots
    /// @param excluded whether staff have excluded the entry, so that it can win nothing later
    record BallotLost(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            Instant until,
            boolean excluded,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}

    /// The customer's lot has won in the published result of a ballot, but bottles broke or were
    /// sold at the POS after the list had closed, and the last places lose them.
    ///
    /// @param ticket the number of the wine, from 1
    /// @param getsSome whether the customer has an order for a part of the win
    /// @param until the time until which a lot without an order can receive released bottles
    record BallotWinReduced(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            boolean getsSome,
            Instant until,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}

    /// Staff have excluded the customer's entry from a ballot, or have given another reason for
    /// that.
    ///
    /// @param ticket the value of `at` in microseconds since the Unix epoch
    /// @param reason the reason given by staff
    /// @param until the deadline for reversing the exclusion
    record BallotEntryExcluded(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            String reason,
            Instant until,
            Instant at)
            implements SaleNotice {}

    /// Staff reversed the exclusion of the customer's entry.
    ///
    /// @param ticket the value of `at` in microseconds since the Unix epoch
    record BallotEntryReadmitted(
            SaleId saleId, CustomerId customerId, long ticket, String saleName, Instant at)
            implements SaleNotice {}

    /// An allocation has ended without a unit for the customer's request.
    record AllocationRequestNotGranted(
            SaleId saleId,
            CustomerId customerId,
            long ticket,
            String saleName,
            Instant at,
            @Nullable LocalizedText wine)
            implements SaleNotice {}
}
