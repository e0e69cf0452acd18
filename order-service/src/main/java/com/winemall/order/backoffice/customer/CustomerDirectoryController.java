package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.orders.queries.BuyerRepository.Buyer;
import com.winemall.order.orders.queries.BuyerRepository.Ranking;
import com.winemall.order.shop.UserDirectoryClient;
import com.winemall.starter.clients.api.user.DirectoryApi.Only;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// The list of all customers: their accounts from user-service, with what they have bought here.
@RestController
@RequestMapping("/api/customers")
class CustomerDirectoryController {

    private final UserDirectoryClient directory;
    private final BuyerRepository buyers;

    CustomerDirectoryController(UserDirectoryClient directory, BuyerRepository buyers) {
        this.directory = directory;
        this.buyers = buyers;
    }

    @Operation(
            summary = "List customers",
            description =
                    """
                    Returns customers with their spending, newest first by default. Returns 503 if
                    user-service is unavailable.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/directory")
    PageOf<ListedCustomer> customerDirectory(
            CustomerFilter filter, @Valid Paging paging, HttpServletRequest request) {
        paging.rejectAfter();
        var authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
        var sort = filter.sort() == null ? Sort.NEWEST : filter.sort();
        var search =
                new CustomerSearch(
                        directory, buyers, filter.group(), filter.only(), paging, authorization);
        var matches =
                switch (sort) {
                    case NEWEST -> search.newestFirst();
                    case NAME -> search.byName();
                    case SPENT -> search.by(Ranking.SPENT);
                    case LAST_ORDER -> search.by(Ranking.LAST_ORDER);
                };
        return PageOf.of(rows(matches.ids(), authorization), paging, matches.total());
    }

    /// @param id the customer ID
    @Operation(
            summary = "Retrieve a customer's spending",
            description =
                    """
                    Returns the customer's payments less refunds and chargebacks. Test payments are
                    excluded once the shop is live.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/{id}/spending")
    Spending customerSpending(@PathVariable UUID id) {
        return Spending.of(
                buyers.among(List.of(new CustomerId(id))).stream().findAny().orElse(null));
    }

    private List<ListedCustomer> rows(List<CustomerId> ids, String authorization) {
        var bought =
                buyers.among(ids).stream().collect(Collectors.toMap(Buyer::customerId, it -> it));
        return directory.accounts(ids, authorization).stream()
                .sorted(Comparator.comparingInt(it -> ids.indexOf(it.id())))
                .map(it -> new ListedCustomer(it, Spending.of(bought.get(it.id()))))
                .toList();
    }

    /// The customer directory filters.
    ///
    /// @param group the customer group ID to filter by
    /// @param only the account category to filter by
    /// @param sort the sort order; defaults to `NEWEST`
    record CustomerFilter(@Nullable UUID group, @Nullable Only only, @Nullable Sort sort) {}

    enum Sort {
        NEWEST,
        NAME,
        SPENT,
        LAST_ORDER
    }

    /// A customer directory entry.
    ///
    /// @param account the customer's account
    /// @param spending the customer's purchase totals
    record ListedCustomer(UserDirectoryClient.Account account, Spending spending) {}

    /// A customer's purchase totals.
    ///
    /// @param spent the amount paid, less refunds and chargebacks, in minor units of the shop's
    ///   currency
    /// @param orders the number of paid orders
    /// @param lastOrderAt the time of the most recent purchase; absent if there is none
    record Spending(long spent, int orders, @Nullable Instant lastOrderAt) {

        static Spending of(@Nullable Buyer buyer) {
            return buyer == null
                    ? new Spending(0, 0, null)
                    : new Spending(buyer.spent(), buyer.orders(), buyer.lastOrderAt());
        }
    }
}
