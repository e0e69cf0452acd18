package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.web.EnterSale;
import com.winemall.starter.database.commit.CommitOwner;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.database.commit.Linger;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Orders units of customers' shares. All customers of an allocation get their offers at once, so
/// their entries share commits, and a waiting entry needs no database connection (ADR 55).
@Component
public class TakeSharesHandler implements CommitOwner {

    private static final int REQUESTS_PER_COMMIT_MAX = 200;
    private static final Linger LINGER =
            new Linger(Duration.ofMillis(1), Duration.ofMillis(100), 2);
    private static final int QUEUE_MAX = 5_000;

    private final SaleChangeService saleChanges;
    private final SaleRepository sales;
    private final Clock clock;
    private final GroupCommit<List<EnterSale>, List<AllocationOrderResult>> commits;

    TakeSharesHandler(
            SaleChangeService saleChanges,
            SaleRepository sales,
            Clock clock,
            TransactionOperations transaction) {
        this.saleChanges = saleChanges;
        this.sales = sales;
        this.clock = clock;
        this.commits =
                new GroupCommit<>(
                        "take-shares",
                        transaction,
                        this::takeAll,
                        REQUESTS_PER_COMMIT_MAX,
                        LINGER,
                        QUEUE_MAX);
    }

    /// Waits for the commit, and returns one result for each entry.
    ///
    /// @throws GroupCommit.OverloadedException if too many are waiting; nothing was changed
    public List<AllocationOrderResult> handleAll(List<EnterSale> entries) {
        return commits.commit(entries);
    }

    /// Allocations are locked in the order of their ids, to avoid deadlocks.
    private List<List<AllocationOrderResult>> takeAll(List<List<EnterSale>> requests) {
        Map<SaleId, Iterator<AllocationOrderResult>> results = new HashMap<>();
        requests.stream()
                .flatMap(List::stream)
                .collect(
                        Collectors.groupingBy(
                                entry -> entry.sale().id(), TreeMap::new, Collectors.toList()))
                .forEach((id, entries) -> results.put(id, take(id, entries).iterator()));
        Function<EnterSale, AllocationOrderResult> next =
                entry -> Objects.requireNonNull(results.get(entry.sale().id())).next();
        return requests.stream().map(entries -> entries.stream().map(next).toList()).toList();
    }

    /// Only customers with a share or an order cause a lock, so that others cannot make staff or
    /// the polling job wait.
    private List<AllocationOrderResult> take(SaleId id, List<EnterSale> entries) {
        var customers = entries.stream().map(EnterSale::customerId).collect(Collectors.toSet());
        Set<CustomerId> listed = new HashSet<>();
        for (var item : entries.getFirst().offer().items()) {
            if (listed.size() < customers.size()) {
                customers.stream()
                        .filter(sales.balancesOf(item.id(), customers)::include)
                        .forEach(listed::add);
            }
        }
        if (listed.isEmpty()) {
            return rejectAll(entries);
        }
        return saleChanges
                .changeShares(
                        id,
                        listed,
                        shares ->
                                entries.stream()
                                        .map(it ->
                                                shares.of(it.customerId())
                                                        .take(it.quantities(), it.key()))
                                        .toList())
                .orElseGet(() -> rejectAll(entries));
    }

    private List<AllocationOrderResult> rejectAll(List<EnterSale> entries) {
        var rejection = entries.getFirst().offer().rejectionWithoutShare(clock.instant());
        return Collections.nCopies(entries.size(), new AllocationOrderResult.Rejected(rejection));
    }

    @Override
    public GroupCommit<?, ?> commits() {
        return commits;
    }
}
