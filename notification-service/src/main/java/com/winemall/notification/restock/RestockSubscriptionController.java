package com.winemall.notification.restock;

import com.winemall.contracts.ProductId;
import com.winemall.notification.NotificationProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The caller's restock notice for a product.
@RestController
class RestockSubscriptionController {

    private static final String PATH = "/api/products/{id}/restock-subscription";

    private final RestockSubscriptions subscriptions;
    private final RestockNotices notices;

    RestockSubscriptionController(RestockSubscriptions subscriptions, RestockNotices notices) {
        this.subscriptions = subscriptions;
        this.notices = notices;
    }

    @Operation(
            summary = "List the customer's restock notices",
            description = "The newest notice comes first.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/restock-subscriptions")
    List<SubscribedProduct> all(Caller caller) {
        return subscriptions.of(caller.id()).stream().map(SubscribedProduct::new).toList();
    }

    @Operation(
            summary = "Find out whether the customer has a restock notice for a wine",
            description = "`subscribed` is false once the notice has ended.")
    @RolesAllowed("CUSTOMER")
    @GetMapping(PATH)
    RestockSubscription find(@PathVariable UUID id, Caller caller) {
        return new RestockSubscription(subscriptions.isSubscribed(caller.id(), new ProductId(id)));
    }

    @Operation(
            summary = "Ask for a mail when a wine is back",
            description =
                    """
                    The customer gets a mail each time the wine becomes available again. The notice
                    ends when the customer orders the wine, after 3 mails, or with `DELETE`. A
                    customer can have 1,000 notices. The call can be repeated.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("409 TOO_MANY_SUBSCRIPTIONS")
    @PutMapping(PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void subscribe(@PathVariable UUID id, Caller caller) {
        if (!subscriptions.subscribe(caller.id(), new ProductId(id))) {
            throw new ProblemException(
                    NotificationProblem.TOO_MANY_SUBSCRIPTIONS,
                    "Cancel the restock notice for another wine first");
        }
    }

    @Operation(
            summary = "End the restock notice for a wine",
            description = "The call can be repeated.")
    @RolesAllowed("CUSTOMER")
    @DeleteMapping(PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unsubscribe(@PathVariable UUID id, Caller caller) {
        notices.unsubscribe(caller.id(), new ProductId(id));
    }

    record SubscribedProduct(ProductId productId) {}

    record RestockSubscription(boolean subscribed) {}
}
