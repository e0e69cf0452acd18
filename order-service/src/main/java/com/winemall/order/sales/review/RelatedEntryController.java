package com.winemall.order.sales.review;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff the related entries of a ballot, which they can exclude until its list closes.
@RestController
class RelatedEntryController {

    private final RelatedEntryRepository related;
    private final SaleFinder saleFinder;
    private final UserClient users;

    RelatedEntryController(
            RelatedEntryRepository related, SaleFinder saleFinder, UserClient users) {
        this.related = related;
        this.saleFinder = saleFinder;
        this.users = users;
    }

    /// Paginates by entry instead of by group, because one group can have thousands of entries.
    ///
    /// @param id the sale ID
    @Operation(
            summary = "List a ballot's related entries",
            description =
                    """
                    Returns entries that share a `MAILBOX`, entries whose customers' orders share a
                    `PHONE`, `ADDRESS` or `CARD`, and all excluded entries. Groups are sorted
                    largest first and can span pages. Each request compares all entries, so do not
                    poll this endpoint. Returns 404 if the sale is not a ballot, and 503 if
                    user-service is unavailable.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/api/sales/{id}/related-entries")
    PageOf<RelatedEntry> list(
            @PathVariable UUID id, @Valid Paging paging, HttpServletRequest request) {
        paging.rejectAfter();
        var sale = saleFinder.offer(id).first();
        if (!sale.isBallot()) {
            throw SaleProblem.notFound(id);
        }
        var groups = related.of(sale.id());
        var page =
                IntStream.range(0, groups.size())
                        .boxed()
                        .flatMap(
                                i -> groups.get(i).members().stream().map(it -> new InGroup(i, it)))
                        .skip(paging.offset())
                        .limit(paging.size())
                        .toList();
        var customers = page.stream().map(it -> it.entrant().id()).toList();
        var usersById = users.byId(customers, request.getHeader(HttpHeaders.AUTHORIZATION));
        long total = groups.stream().mapToLong(it -> it.members().size()).sum();
        return PageOf.of(page, paging, total)
                .map(it -> it.view(groups.get(it.index()), usersById.get(it.entrant().id())));
    }

    private record InGroup(int index, RelatedEntryRepository.Entrant entrant) {

        RelatedEntry view(Relations.Group<?> group, UserClient.@Nullable User user) {
            return new RelatedEntry(
                    index + 1,
                    group.members().size(),
                    group.shared(),
                    entrant.id(),
                    user == null ? null : user.name(),
                    user == null ? null : user.email(),
                    entrant.excludedBy());
        }
    }

    /// A ballot entry that shares details with other entries or was excluded.
    ///
    /// @param group the group number, starting at 1 for the largest; can change while entries are
    ///   open
    /// @param groupSize the number of entries in the group
    /// @param shared the attributes shared by at least two entries in the group
    /// @param customerId the customer ID
    /// @param name the customer's name; absent if the account was deleted
    /// @param email the customer's email address; absent if the account was deleted
    /// @param excludedBy the name of the staff member who excluded the entry, if any
    record RelatedEntry(
            int group,
            int groupSize,
            Set<MatchAttribute> shared,
            CustomerId customerId,
            @Nullable String name,
            @Nullable String email,
            @Nullable String excludedBy) {}
}
