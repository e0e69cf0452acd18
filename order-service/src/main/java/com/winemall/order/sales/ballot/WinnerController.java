package com.winemall.order.sales.ballot;

import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff who has won in a ballot, because its published result has only pseudonyms.
@Tag(name = "ReleaseReport")
@RestController
class WinnerController {

    private final SaleFinder saleFinder;
    private final BallotRepository ballots;

    WinnerController(SaleFinder saleFinder, BallotRepository ballots) {
        this.saleFinder = saleFinder;
        this.ballots = ballots;
    }

    /// @param id the sale ID
    @Operation(
            summary = "List a ballot's winners",
            description =
                    """
                    Returns the entries that received an order in or after the draw, sorted by wine
                    and draw position.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/api/sales/{id}/winners")
    PageOf<BallotRepository.Winner> winners(@PathVariable UUID id, @Valid Paging paging) {
        paging.rejectAfter();
        var sale = saleFinder.get(id);
        if (!sale.isBallot()) {
            throw SaleProblem.notFound(id);
        }
        return PageOf.of(
                ballots.winners(sale.id(), paging.offset(), paging.size()),
                paging,
                () -> ballots.countWinners(sale.id()));
    }
}
