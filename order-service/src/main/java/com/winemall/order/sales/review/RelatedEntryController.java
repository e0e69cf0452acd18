package com.winemall.order.sales.review;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.web.KnownSales;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.shop.Members;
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

    private final RelatedEntries related;
    private final KnownSales known;
    private final Members members;

    RelatedEntryController(RelatedEntries related, KnownSales known, Members members) {
        this.related = related;
        this.known = known;
        this.members = members;
    }

    /// The pages count entries and not groups, because one group can have thousands of entries.
    @Operation(
            summary = "List the related entries of a ballot",
            description =
                    """
                    These are the entries that share a `MAILBOX`, or whose customers' orders share a
                    `PHONE`, `ADDRESS` or `CARD`, and all excluded entries. The largest `group`
                    comes first, and may continue on the next page. Each call compares all entries,
                    so do not poll it. The answer is 404 if the event is no ballot, and 503 while
                    user-service is down.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/api/events/{id}/related-entries")
    PageOf<RelatedEntry> list(
            @PathVariable UUID id, @Valid Paging paging, HttpServletRequest request) {
        paging.refuseAfter();
        var sale = known.offer(id).first();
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
        var people = members.byId(customers, request.getHeader(HttpHeaders.AUTHORIZATION));
        long total = groups.stream().mapToLong(it -> it.members().size()).sum();
        return PageOf.of(page, paging, total)
                .map(it -> it.view(groups.get(it.index()), people.get(it.entrant().id())));
    }

    private record InGroup(int index, RelatedEntries.Entrant entrant) {

        RelatedEntry view(Relations.Group<?> group, Members.@Nullable Member member) {
            return new RelatedEntry(
                    index + 1,
                    group.members().size(),
                    group.shared(),
                    entrant.id(),
                    member == null ? null : member.name(),
                    member == null ? null : member.email(),
                    entrant.excludedBy());
        }
    }

    /// @param group from 1, beginning with the largest; it can change while entries are taken
    /// @param shared by at least two entries of the group
    /// @param email absent if the account was deleted; the name is then absent, too
    /// @param excludedBy the name of a member of staff
    record RelatedEntry(
            int group,
            int groupSize,
            Set<MatchAttribute> shared,
            CustomerId customerId,
            @Nullable String name,
            @Nullable String email,
            @Nullable String excludedBy) {}
}
