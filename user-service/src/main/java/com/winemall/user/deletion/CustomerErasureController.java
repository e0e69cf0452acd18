package com.winemall.user.deletion;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequiredException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets an administrator carry out a customer's erasure request (GDPR article 17).
@RestController
@Tag(name = "CustomerRecord")
class CustomerErasureController {

    private final EraseCustomerHandler eraseCustomer;
    private final Clock clock;

    CustomerErasureController(EraseCustomerHandler eraseCustomer, Clock clock) {
        this.eraseCustomer = eraseCustomer;
        this.clock = clock;
    }

    /// @param id the customer ID
    @Operation(
            summary = "Erase a customer's account",
            description =
                    """
                    Deletes the account as `DELETE /api/users/me` does, and emails the customer a
                    confirmation. Requires a login within the last five minutes.

                    Returns `CUSTOMER_IN_SALE` while the customer has an entry, a waitlist place or
                    an open order in a sale that has not closed, and 503 if order-service is
                    unavailable.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "404 NOT_FOUND",
        "409 ACCOUNT_OF_STAFF",
        "409 CUSTOMER_IN_SALE"
    })
    @PostMapping("/api/users/{id}/erasure")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void erase(Caller caller, @PathVariable UUID id) {
        StepUpRequiredException.check(clock.instant());
        eraseCustomer.handle(id);
        SecurityLog.about(new CustomerId(id)).addKeyValue("by", caller.id()).log("account deleted");
    }
}
