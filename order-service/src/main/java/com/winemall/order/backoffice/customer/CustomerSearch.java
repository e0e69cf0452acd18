package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.orders.queries.BuyerRepository.Buyer;
import com.winemall.order.orders.queries.BuyerRepository.Ranking;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.order.shop.UserDirectoryClient.Account;
import com.winemall.order.shop.UserDirectoryClient.Matches;
import com.winemall.starter.clients.api.user.DirectoryApi.Only;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import com.winemall.starter.web.Paging;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One request for the customer list. user-service filters the accounts, but only this service can
/// sort them by purchases. Each result has the IDs of the page.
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
        return page(false);
    }

    Matches byName() {
        return page(true);
    }

    /// Customers who have bought nothing come last, the newest first.
    Matches by(Ranking ranking) {
        var newest = matching(false, FEW, null);
        boolean areFew = newest.total() <= FEW;
        if (!areFew && isUnfiltered()) {
            var page = buyers.top(ranking, paging.offset(), paging.size());
            if (page.size() == paging.size()) {
                return new Matches(page, newest.total());
            }
        }
        var ranked = areFew ? sorted(newest.ids(), ranking) : top(ranking);
        Stream<CustomerId> all = ranked.stream();
        if (ranked.size() < end()) {
            var others = areFew ? newest : matching(false, end(), null);
            all = Stream.concat(all, others.ids().stream()).distinct();
        }
        return new Matches(all.skip(paging.offset()).limit(paging.size()).toList(), newest.total());
    }

    /// The last IDs up to the end of the page begin before it if the page is not full.
    private Matches page(boolean byName) {
        var tail = matching(byName, end(), paging.size());
        int length = tail.ids().size();
        int onPage = Math.clamp(tail.total() - paging.offset(), 0, Math.min(length, paging.size()));
        return new Matches(tail.ids().subList(length - onPage, length), tail.total());
    }

    private List<CustomerId> top(Ranking ranking) {
        if (isUnfiltered()) {
            return buyers.top(ranking, 0, end());
        }
        var top = buyers.top(ranking, 0, FILTERED_MAX);
        var passed =
                top.stream()
                        .gather(Gatherers.windowFixed(Paging.SIZE_MAX))
                        .flatMap(this::filtered)
                        .limit(end())
                        .toList();
        return passed.size() == end() || top.size() < FILTERED_MAX
                ? passed
                : sorted(matching(false, null, null).ids(), ranking);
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

    private Matches matching(boolean byName, @Nullable Integer limit, @Nullable Integer last) {
        return directory.matching(
                new UserFilter(group, only, byName, limit, last, paging.countLimit()),
                authorization);
    }

    private boolean isUnfiltered() {
        return group == null && only == null;
    }

    private int end() {
        return Math.toIntExact(paging.offset() + paging.size());
    }
}
