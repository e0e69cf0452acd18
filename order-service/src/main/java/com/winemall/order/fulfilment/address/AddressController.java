package com.winemall.order.fulfilment.address;

import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.address.AddressSearch.SearchResult;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.queries.SavedChoices.RecentAddress;
import com.winemall.order.orders.queries.SavedChoicesRepository;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AddressController {

    private static final Problem SEARCH_TOO_VAGUE =
            new Problem("ADDRESS_SEARCH_TOO_VAGUE", 422, "The search query is too vague");
    private static final Problem SEARCH_UNAVAILABLE =
            new Problem("ADDRESS_SEARCH_UNAVAILABLE", 503, "The address search is unavailable");

    private final SavedChoicesRepository savedChoices;
    private final Optional<AddressSearch> search;
    private final Supplier<OrderSettings> settings;

    AddressController(
            SavedChoicesRepository savedChoices,
            Optional<AddressSearch> search,
            Supplier<OrderSettings> settings) {
        this.savedChoices = savedChoices;
        this.search = search;
        this.settings = settings;
    }

    @Operation(
            summary = "List your recent addresses",
            description =
                    """
                    Returns the last 10 distinct delivery addresses from the caller's last 100 orders.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/addresses")
    List<RecentAddress> recent(Caller caller) {
        return savedChoices.of(caller.id(), caller.name()).addresses();
    }

    /// @param id the ID from the list of recent addresses
    @Operation(
            summary = "Remove a recent address",
            description =
                    """
                    Hides the address until a new order uses it. Existing orders are unchanged.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/api/addresses/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(Caller caller, @PathVariable UUID id) {
        if (!savedChoices.hideAddress(caller.id(), new OrderId(id))) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "There is no address " + id);
        }
    }

    @Operation(
            summary = "Retrieve address rules",
            description =
                    """
                    Returns the ISO codes of the countries that the shop delivers to. Any endpoint
                    that takes a delivery address fails with `COUNTRY_NOT_SERVED` for other
                    countries, and for postal codes outside all zones.
                    """)
    @PermitAll
    @GetMapping("/api/addresses/rules")
    AddressRules rules() {
        return AddressRules.of(settings.get(), search.orElse(null));
    }

    /// Uses POST to keep the address out of proxy logs.
    @Operation(
            summary = "Search addresses",
            description =
                    """
                    Returns up to 10 addresses in the `searchIn` country of `GET
                    /api/addresses/rules`, or 404 if address search is not configured.
                    """)
    @PermitAll
    @ProblemCodes({
        "404 NOT_FOUND",
        "422 ADDRESS_SEARCH_TOO_VAGUE",
        "503 ADDRESS_SEARCH_UNAVAILABLE"
    })
    @SafeToRepeat
    @PostMapping("/api/addresses/searches")
    FoundAddresses find(@Valid @RequestBody AddressQuery body) {
        var directory =
                search.orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "This shop has no address search"));
        return switch (directory.find(body.q())) {
            case SearchResult.Found(var addresses, var total) ->
                    new FoundAddresses(addresses, total);
            case SearchResult.TooVague _ ->
                    throw new ProblemException(
                            SEARCH_TOO_VAGUE,
                            "Search for a street and number, or for the name of a building");
            case SearchResult.Unavailable _ ->
                    throw new ProblemException(SEARCH_UNAVAILABLE, "Enter the address manually");
        };
    }

    /// An address search request.
    ///
    /// @param q the search text
    record AddressQuery(@NotBlank @Size(max = 80) String q) {}

    /// The results of an address search.
    ///
    /// @param addresses the matching addresses, at most 10
    /// @param total the total number of matches, which can exceed the number returned
    record FoundAddresses(List<AddressSearch.FoundAddress> addresses, int total) {}
}
