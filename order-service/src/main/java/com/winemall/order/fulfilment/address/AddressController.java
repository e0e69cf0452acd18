package com.winemall.order.fulfilment.address;

import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.address.AddressSearch.Answer;
import com.winemall.order.fulfilment.address.EarlierAddresses.EarlierAddress;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.settings.PostalCodeFormat;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
            new Problem("ADDRESS_SEARCH_TOO_VAGUE", 422, "These words cannot be searched for");
    private static final Problem SEARCH_UNAVAILABLE =
            new Problem("ADDRESS_SEARCH_UNAVAILABLE", 503, "The address search is unavailable");
    private static final List<String> WITHOUT_POSTAL_CODE =
            Stream.of(Locale.getISOCountries())
                    .filter(it -> !PostalCodeFormat.existsIn(it))
                    .toList();

    private final EarlierAddresses earlier;
    private final Optional<AddressSearch> search;
    private final Supplier<OrderSettings> settings;

    AddressController(
            EarlierAddresses earlier,
            Optional<AddressSearch> search,
            Supplier<OrderSettings> settings) {
        this.earlier = earlier;
        this.search = search;
        this.settings = settings;
    }

    @Operation(
            summary = "List the addresses of the customer's earlier orders",
            description = "These are the last 10 different addresses.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/addresses")
    List<EarlierAddress> earlier(Caller caller) {
        return earlier.of(caller.id());
    }

    /// The address is not offered again, until a new order has it.
    @Operation(
            summary = "Stop listing an earlier address",
            description = "The orders keep the address.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/api/addresses/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void forget(Caller caller, @PathVariable UUID id) {
        if (!earlier.forget(caller.id(), new OrderId(id))) {
            throw new ProblemException(CommonProblem.NOT_FOUND, "There is no address " + id);
        }
    }

    @Operation(
            summary = "Get the countries that the shop sends to",
            description =
                    """
                    Countries are given as ISO codes. An address in a country that is not among
                    `countries`, or with a postal code that has no zone, gets `COUNTRY_NOT_SERVED`
                    wherever it is given. Only members can search for addresses, so a visitor gets
                    no `searchIn`.
                    """)
    @PermitAll
    @GetMapping("/api/addresses/rules")
    AddressRules rules(@Nullable Caller caller) {
        return new AddressRules(
                settings.get().fulfilment().tariff().countries(),
                WITHOUT_POSTAL_CODE,
                caller == null ? null : search.map(AddressSearch::country).orElse(null));
    }

    /// A POST keeps the address out of the logs of proxies.
    @Operation(
            summary = "Search for a postal address",
            description =
                    """
                    The answer has at most 10 addresses in the country that
                    `GET /api/addresses/rules` names as `searchIn`. It is 404 if the shop has no
                    such country.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "404 NOT_FOUND",
        "422 ADDRESS_SEARCH_TOO_VAGUE",
        "503 ADDRESS_SEARCH_UNAVAILABLE"
    })
    @PostMapping("/api/addresses/searches")
    FoundAddresses find(@Valid @RequestBody AddressQuery body) {
        var directory =
                search.orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "This shop has no address search"));
        return switch (directory.find(body.q())) {
            case Answer.Found(var addresses, var total) -> new FoundAddresses(addresses, total);
            case Answer.TooVague _ ->
                    throw new ProblemException(
                            SEARCH_TOO_VAGUE,
                            "Search for a street and number, or for the name of a building");
            case Answer.NoAnswer _ ->
                    throw new ProblemException(SEARCH_UNAVAILABLE, "Enter the address by hand");
        };
    }

    /// @param countries that the shop sends to, by their two letters (ISO 3166-1)
    /// @param searchIn the country whose addresses can be searched for
    record AddressRules(
            List<String> countries, List<String> withoutPostalCode, @Nullable String searchIn) {}

    record AddressQuery(@NotBlank @Size(max = 80) String q) {}

    /// @param total the number of all matches, which may be more than are listed
    record FoundAddresses(List<AddressSearch.Match> addresses, int total) {}
}
