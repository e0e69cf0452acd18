package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.orders.queries.BuyerRepository.Buyer;
import com.winemall.order.orders.queries.BuyerRepository.Ranking;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.order.shop.UserDirectoryClient.Account;
import com.winemall.order.shop.UserDirectoryClient.Matches;
import com.winemall.starter.clients.api.DirectoryApi.Only;
import com.winemall.starter.clients.api.DirectoryApi.UserFilter;
import com.winemall.starter.web.Paging;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One request for the customer list. user-service filters the accounts, but only this service can
/// sort them by purchases. Each result has the IDs from the start of the list to at least the end
/// of the page.
///
/// @param authorization the header of the operator's own request
record CustomerSearch(
        UserDirectoryClient directory,
        BuyerRepository buyers,
        @Nullable UUID group,
        @Nullable Only only,
        Paging paging,
        String authorization) {

    /// Up to this many matches are sorted directly.
    private static final int FEW = 500;

    /// A filter that too few of this many top buyers pass is cheaper to apply before sorting.
    private static final int FILTERED_MAX = 2_000;

    Matches newestFirst() {
        return matching(false, end());
    }

    Matches byName() {
        return matching(true, end());
    }

    /// Customers who have bought nothing come last, the newest first.
    Matches by(Ranking ranking) {
        var newest = matching(false, Math.max(end(), FEW));
        var ranked = newest.total() <= FEW ? sorted(newest.ids(), ranking) : top(ranking);
        return new Matches(
                Stream.concat(ranked.stream(), newest.ids().stream()).distinct().toList(),
                newest.total());
    }

    private List<CustomerId> top(Ranking ranking) {
        if (group == null && only == null) {
            return buyers.top(ranking, end());
        }
        var top = buyers.top(ranking, FILTERED_MAX);
        var passed =
                top.stream()
                        .gather(Gatherers.windowFixed(Paging.SIZE_MAX))
                        .flatMap(this::filtered)
                        .limit(end())
                        .toList();
        return passed.size() == end() || top.size() < FILTERED_MAX
                ? passed
                : sorted(matching(false, null).ids(), ranking);
    }

    private Stream<CustomerId> filtered(List<CustomerId> ids) {
        var passed =
                directory.accounts(ids, authorization).stream()
                        .filter(this::passes)
                        .map(Account::id)
                        .collect(Collectors.toSet());
        return ids.stream().filter(passed::contains);
    }

    private boolean passes(Account account) {
        return (group == null || account.groups().contains(group))
                && (only == null
                        || switch (only) {
                            case CONSENTING -> account.consenting();
                            case NOT_CONSENTING -> !account.consenting();
                            case UNCLAIMED -> account.unclaimed();
                        });
    }

    private List<CustomerId> sorted(List<CustomerId> ids, Ranking ranking) {
        Comparator<Buyer> order =
                switch (ranking) {
                    case SPENT -> Comparator.comparingLong(Buyer::spent);
                    case LAST_ORDER -> Comparator.comparing(Buyer::lastOrderAt);
                };
        return buyers.among(ids).stream()
                .sorted(order.reversed().thenComparing(Buyer::customerId))
                .map(Buyer::customerId)
                .toList();
    }

    private Matches matching(boolean byName, @Nullable Integer limit) {
        return directory.matching(
                new UserFilter(group, only, byName, limit, paging.countLimit()), authorization);
    }

    private int end() {
        return Math.toIntExact(paging.offset() + paging.size());
    }
}
