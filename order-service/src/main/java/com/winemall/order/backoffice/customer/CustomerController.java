package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.UserClient;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/customers")
class CustomerController {

    private static final int SALES_MAX = 20;

    private final RecipientRepository recipients;
    private final ParticipationRepository participations;
    private final UserClient users;

    CustomerController(
            RecipientRepository recipients,
            ParticipationRepository participations,
            UserClient users) {
        this.recipients = recipients;
        this.participations = participations;
        this.users = users;
    }

    /// Searches deliveries because accounts have no phone number. user-service handles searches by
    /// account name and email address.
    @Operation(
            summary = "Search customers by delivery details",
            description =
                    """
                    Returns up to 20 customers that match parts of a recipient's name or a billed
                    company, or the last 4 to 8 digits of a phone number. Capitals, accents and
                    punctuation are ignored, and `ue` matches `ü`. Returns 503 if user-service is unavailable.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    List<FoundCustomer> search(@Valid CustomerSearch words, HttpServletRequest request) {
        var found = recipients.matching(words.q());
        var accounts =
                users.byId(
                        found.stream().map(RecipientRepository.Recipient::customerId).toList(),
                        request.getHeader(HttpHeaders.AUTHORIZATION));
        return found.stream()
                .flatMap(it ->
                        Stream.ofNullable(accounts.get(it.customerId()))
                                .map(user ->
                                        new FoundCustomer(
                                                user.id(),
                                                user.name(),
                                                user.email(),
                                                it.name(),
                                                it.phone(),
                                                it.company())))
                .toList();
    }

    /// @param id the customer ID
    /// @param all true to return all sales instead of the newest 20, for a data export
    @Operation(
            summary = "List a customer's sale activity",
            description =
                    """
                    Returns the customer's last 20 sales, including allocations, and the shop's last
                    three sales. `result` is a rejection reason, `WAITLISTED`, `LEFT` or `NOT_SERVED`,
                    or for a ballot `LOT_ENTERED`, `LOT_WITHDRAWN` or `LOT_EXCLUDED`. Quantities are
                    summed across a sale's wines. Each rejection is listed once, and retained for 30
                    days after the sale.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/{id}/participations")
    List<Participation> listParticipations(
            @PathVariable UUID id, @RequestParam(defaultValue = "false") boolean all) {
        return participations.of(new CustomerId(id), all ? Integer.MAX_VALUE : SALES_MAX);
    }

    /// The customer search parameters.
    ///
    /// @param q a phone number, or parts of a recipient's name or a company
    record CustomerSearch(@NotBlank @Size(max = 200) String q) {}

    /// A customer found by delivery details.
    ///
    /// @param id the customer ID
    /// @param name the customer's name
    /// @param email the customer's email address
    /// @param recipient the recipient of the most recent matching order; empty for a pick-up
    /// @param phone the phone number of that delivery; empty if it has none
    /// @param company the company that the order is billed to, if any
    record FoundCustomer(
            CustomerId id,
            String name,
            String email,
            String recipient,
            String phone,
            @Nullable String company) {}
}
