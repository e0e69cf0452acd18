package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.Lottery;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tables of one ballot. Its entries do not fit into memory, so the rules read and write them
/// in pages, in the transaction that has locked the offer.
public interface BallotRecordRepository {

    /// Stores [Ballot#NEW], and makes the secret.
    void create();

    Lottery lottery();

    /// Returns whether an order that was won after this time still waits for its email.
    boolean hasUnnotifiedWinners(Instant since);

    Ballot progress();

    void store(Ballot progress);

    void store(OutcomeFile outcomes);

    /// Returns empty until the list has closed. A finished ballot may also have none.
    Optional<OutcomeFile> outcomes();

    /// Returns entries that are not withdrawn, in the order of their persons.
    List<BallotEntry> entries(String afterPerson, int max);

    /// Returns those of the customers who have deleted their accounts.
    Set<CustomerId> findDeleted(Collection<CustomerId> among);

    /// Returns whether the customer's account has been blocked at any moment since this time.
    boolean wasBlockedSince(CustomerId customer, Instant time);

    void cancelEntries(Set<CustomerId> customers);

    void append(BallotFileKind file, List<String> lines);

    /// Stores the lots of the next places. Each entry that requests the wine and is neither
    /// withdrawn nor excluded has a lot, whose score is the [Lottery#hash(String)] of
    /// `seed:person`.
    ///
    /// @param position the wine's 0-based index in an entry's units
    /// @return how many lots were stored
    int scoreLots(SaleId item, int position, String seed, int afterPlace, int max);

    /// Inserts or replaces lots.
    void storeLots(List<BallotLot> lots);

    /// Returns lots in the order of their scores.
    List<BallotLot> lots(SaleId item, String afterScore, int max);

    /// Returns the first lots that have no units, were not passed over, and take some of the free
    /// units.
    List<BallotLot> waitingLots(SaleId item, int free, int max);

    /// Returns the lots of these customers that were granted units.
    List<BallotLot> grantedTo(Collection<CustomerId> customers);

    /// Returns the lots of these customers that have a win in the published result.
    List<BallotLot> wonBy(Collection<CustomerId> customers);

    /// Returns lots that were granted units and have no order yet, from the last place backwards.
    List<BallotLot> lastWithoutOrder(SaleId item, int max);

    /// Returns customers who have such a lot for any wine.
    List<CustomerId> winnersWithoutOrder(int max);

    Claims claimsOn(SaleId item);

    /// Returns the lots that have or had units, or were passed over, in the order of their places.
    List<TrackedLot> trackedLots();

    /// Stores only the outcomes of these lots.
    void storeOutcomes(List<TrackedLot> lots);

    /// Ends the state in which changed orders make the ballot due.
    void deleteOrderChanges();

    record TrackedLot(BallotLot lot, LotOutcome outcome, @Nullable WonOrder order) {}

    /// @param ordered the units that orders may still hold or have written off
    /// @param awaitingOrders the units granted but not yet ordered
    record Claims(int ordered, int awaitingOrders) {}
}
