package com.winemall.order.backoffice.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.order.shop.Members;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/customers")
class CustomerController {

    private final Recipients recipients;
    private final Participations participations;
    private final Members members;

    CustomerController(Recipients recipients, Participations participations, Members members) {
        this.recipients = recipients;
        this.participations = participations;
        this.members = members;
    }

    /// Finds customers by the phone number or the recipient of a delivery. Accounts have no phone
    /// number; user-service finds them by name and e-mail address.
    @Operation(
            summary = "Search for customers by the details of a delivery",
            description =
                    """
                    At most 20 customers are found by a part of the recipient's name, or by the
                    phone number, of which the last 4 to 8 digits are compared. The answer is 503
                    while user-service is down.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    List<FoundCustomer> find(@Valid CustomerSearch words, HttpServletRequest request) {
        var found = recipients.matching(words.q());
        var accounts =
                members.byId(
                        found.stream().map(Recipients.Recipient::customerId).toList(),
                        request.getHeader(HttpHeaders.AUTHORIZATION));
        return found.stream()
                .flatMap(it ->
                        Stream.ofNullable(accounts.get(it.customerId()))
                                .map(member ->
                                        new FoundCustomer(
                                                member.id(),
                                                member.name(),
                                                member.email(),
                                                it.name(),
                                                it.phone())))
                .toList();
    }

    @Operation(
            summary = "List the sale events that a customer took part in",
            description =
                    """
                    The answer has the last 20 sale events and allocations of the customer, with the
                    shop's last three sale events. `result` is a refusal of an entry, `WAITING`,
                    `LEFT` or `NOT_SERVED`, and in a ballot `LOT_ENTERED`, `LOT_WITHDRAWN` or
                    `LOT_EXCLUDED`. The wines of one offer are added up. Refusals are listed once
                    each, until 30 days after the event.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping("/{id}/events")
    List<Participation> events(@PathVariable UUID id) {
        return participations.of(new CustomerId(id));
    }

    record CustomerSearch(@NotBlank @Size(max = 200) String q) {}

    /// @param recipient the recipient of the newest delivery that matches; the phone number is from
    ///   the same delivery
    record FoundCustomer(
            CustomerId id, String name, String email, String recipient, String phone) {}
}
