package com.winemall.order.sales.allocation;

import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Gives staff a first draft of the list of an allocation.
@RestController
@RequestMapping("/api/sales/{id}/allocations")
@Tag(name = "List")
class SuggestionController {

    private final SaleRepository sales;
    private final SaleFinder saleFinder;
    private final BuyerRepository buyers;
    private final UserClient users;
    private final Clock clock;

    SuggestionController(
            SaleRepository sales,
            SaleFinder saleFinder,
            BuyerRepository buyers,
            UserClient users,
            Clock clock) {
        this.sales = sales;
        this.saleFinder = saleFinder;
        this.buyers = buyers;
        this.users = users;
        this.clock = clock;
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    /// @param months the purchase history to consider, in months
    /// @param perCustomer the maximum units of each wine per customer
    @Operation(
            summary = "Suggest an allocation list",
            description =
                    """
                    Distributes the units in proportion to each customer's recent spending, net of
                    refunds and chargebacks, using the Sainte-Laguë method. Nothing is saved. For
                    multiple wines, each row includes `quantities`, and `productId` selects the wine
                    for the top-level fields.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/suggestion")
    SuggestedList suggest(
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @RequestParam(defaultValue = "24") @Min(1) @Max(120) int months,
            @RequestParam(defaultValue = "6") @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX)
                    int perCustomer) {
        var offer = saleFinder.allocation(id);
        int itemIndex = SaleFinder.indexOf(offer, productId);
        var units =
                offer.items().stream()
                        .map(it ->
                                it.plan().quantity()
                                        - sales.recordsOf(it.id()).balances().grantedUnits())
                        .toList();
        var since = clock.instant().atOffset(ZoneOffset.UTC).minusMonths(months).toInstant();
        var all = buyers.bySpending(since, CheckedList.ROWS_MAX);
        var usersById =
                users.byId(
                        all.stream().map(BuyerRepository.Buyer::customerId).toList(),
                        request.getHeader(HttpHeaders.AUTHORIZATION));
        usersById.values().removeIf(user -> !user.emailConfirmed());
        var confirmed = all.stream().filter(it -> usersById.containsKey(it.customerId())).toList();

        var columns =
                units.stream().map(it -> Suggestion.divide(it, confirmed, perCustomer)).toList();
        List<SuggestedShare> rows = new ArrayList<>();
        for (var buyer : confirmed) {
            var shares = columns.stream().map(it -> it[rows.size()]).toList();
            if (Collections.max(shares) == 0) {
                break;
            }
            var user = Objects.requireNonNull(usersById.get(buyer.customerId()));
            rows.add(
                    new SuggestedShare(
                            user.email(),
                            user.name(),
                            shares.get(itemIndex),
                            shares,
                            buyer.spent()));
        }
        var rule =
                ("%d units in proportion to what each customer has paid in the last %d months, less"
                                + " refunds; at most %d each")
                        .formatted(units.get(itemIndex), months, perCustomer);
        return new SuggestedList(rule, rows);
    }

    /// An allocation list suggested from purchase history.
    ///
    /// @param rule the rule used to distribute the units
    /// @param rows the suggested shares
    record SuggestedList(String rule, List<SuggestedShare> rows) {}

    /// A suggested share for one customer.
    ///
    /// @param email the customer's email address
    /// @param name the customer's name
    /// @param quantity the suggested number of units
    /// @param quantities the units of each wine, in sale item order
    /// @param spent the customer's net spending in the period, in minor units of the shop's
    ///   currency
    record SuggestedShare(
            String email,
            String name,
            int quantity,
            @Nullable List<Integer> quantities,
            long spent) {}
}
