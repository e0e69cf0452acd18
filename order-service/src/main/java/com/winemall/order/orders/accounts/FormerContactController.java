package com.winemall.order.orders.accounts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.Contact;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "Customer")
@RestController
class FormerContactController {

    private final FormerContactRepository contacts;

    FormerContactController(FormerContactRepository contacts) {
        this.contacts = contacts;
    }

    /// @param id the customer ID
    @Operation(
            summary = "Retrieve a deleted customer's contact details",
            description =
                    """
                    Contact details are retained only while the shop may owe the customer money: a
                    paid order has not arrived, a return is open, or a refund is pending or can
                    still fail.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/api/customers/{id}/contact")
    Contact contact(@PathVariable UUID id) {
        return contacts.of(new CustomerId(id))
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND,
                                "There are no contact details for former customer " + id));
    }
}
