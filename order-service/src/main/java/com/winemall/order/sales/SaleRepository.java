package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.rules.SaleRecordRepository;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.shares.AllocationBalances;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stored sales. Only [SaleChangeService] locks and writes them. This is an interface because its
/// implementation uses the repositories of releases, allocations and ballots, whose packages depend
/// on this one.
public interface SaleRepository {

    /// Inserts a sale, or updates one that is locked.
    void store(Sale sale);

    /// Stores the changed shares and allocation requests of a sale, and the new entries of its log.
    /// The orders that they name must be stored already.
    void store(SaleId id, SaleEffects effects);

    /// Locks the offers that have these items, in the order of their ids. Unknown ids are left out.
    List<Offer> lock(Set<SaleId> items);

    /// Locks the offer whose item is due first, skipping those that another transaction has locked.
    Optional<Offer> lockDue(Instant now);

    /// Locks the shares of these customers in the order of their ids, and keeps the sale from
    /// changing. Other shares can be locked at the same time.
    Optional<Offer> lockShares(SaleId id, Set<CustomerId> customers);

    /// Keeps an allocation or a ballot from being locked until the end of the transaction. Other
    /// transactions can do the same meanwhile.
    void preventChanges(SaleId offer);

    /// Returns these customers' part of the list of an allocation.
    AllocationBalances balancesOf(SaleId id, Set<CustomerId> customers);

    /// Reads one customer's part of the list of each wine, and returns the lookup by item.
    default Function<Sale, AllocationBalances> balancesOf(Offer offer, CustomerId customer) {
        var byItem =
                offer.items().stream()
                        .collect(
                                Collectors.toMap(
                                        Sale::id, it -> balancesOf(it.id(), Set.of(customer))));
        return item -> Objects.requireNonNull(byItem.get(item.id()));
    }

    /// Also finds an offer that was deleted.
    Optional<Offer> findOffer(SaleId id);

    /// Returns the offers of these items, each once and in the same order.
    List<Offer> offersOf(List<Sale> items);

    /// Counts each order of these items once.
    SaleRecordRepository.OrderCounts orderCounts(List<SaleId> items);

    SaleRecordRepository recordsOf(SaleId id);

    /// Returns open allocations whose ends were not moved for all closed days up to this time.
    List<SaleId> withOffersCountingBefore(Instant time, int max);

    /// Returns the releases whose admissions are not all stored.
    List<Sale> withOpenPools();

    /// Returns the items of releases and ballots that are planned or open.
    List<Sale> currentReleases();

    /// Returns the sales that end or were cancelled after this time, including deleted ones.
    List<Sale> lastingBeyond(Instant time);

    /// Lists the first items of the offers of one kind that are not deleted, the newest first.
    /// Ballots are listed with the releases.
    ///
    /// @param onlyCurrent whether to leave out the offers of which no item is planned or open
    /// @param after the id of the sale before the first one; null for the start
    List<Sale> page(
            SaleKind kind, boolean onlyCurrent, @Nullable UUID after, long offset, int size);

    long count(SaleKind kind, boolean onlyCurrent);
}
