package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.sale.BallotTerms;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stored ballots, each under the id of its offer.
public interface BallotRepository {

    /// A download has this many lines in memory at a time, which are about 50 kB.
    int LINES_PER_READ = 250;

    BallotRecordRepository recordsOf(SaleId offer);

    /// Locks the offer of a ballot whose next step is due or whose outcomes are behind, unless
    /// another transaction has it.
    Optional<SaleId> lockDue(Instant now);

    /// Keeps the offer from being locked. Other entries can change at the same time.
    void lockEntries(SaleId offer);

    /// Returns the terms of the ballots whose draws are due and lack their rounds.
    Map<SaleId, BallotTerms> awaitingBeacon(Instant now);

    /// Inserts or replaces entries of different customers. An exclusion stays.
    ///
    /// @return the customers whose entries are new or have changed
    Set<CustomerId> enter(SaleId offer, Collection<Entrant> entrants, Instant now);

    /// @param staff the name of the operator
    /// @return false if the entry is already excluded for this reason
    boolean exclude(SaleId offer, CustomerId customer, String reason, String staff, Instant now);

    /// @return false if the entry is not excluded
    boolean readmit(SaleId offer, CustomerId customer);

    /// Returns empty for a withdrawn entry.
    Optional<BallotEntry> entryOf(SaleId offer, CustomerId customer);

    List<BallotLot> lotsOf(SaleId offer, CustomerId customer);

    int countEntries(SaleId offer);

    /// Returns the lots that have got an order, wine by wine in the order of their places.
    List<Winner> winners(SaleId offer, long offset, int max);

    long countWinners(SaleId offer);

    /// Returns parts of a file, and no bytes after its last one. A part of the outcomes is one
    /// line, and a part of the other files has up to [#LINES_PER_READ] lines.
    ///
    /// @param first the first part number, starting at 1
    /// @param last the last part number (inclusive)
    byte[] parts(SaleId offer, BallotFileKind file, int first, int last);

    /// A ballot winner for one wine.
    ///
    /// @param productId the product ID
    /// @param place the position in the draw for this wine
    /// @param customerId the customer ID
    /// @param orderId the order ID
    /// @param quantity the number of units originally ordered
    /// @param orderStatus the current order status
    record Winner(
            ProductId productId,
            int place,
            CustomerId customerId,
            OrderId orderId,
            int quantity,
            String orderStatus) {}

    /// @param mailboxHash a hash by which staff find related entries
    record Entrant(BallotEntry entry, @Nullable String mailboxHash) {}
}
