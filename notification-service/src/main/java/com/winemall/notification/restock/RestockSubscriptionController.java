package com.winemall.notification.restock;

import com.winemall.contracts.CustomerId;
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

    private final RestockSubscriptionRepository subscriptions;
    private final RestockNoticeService notices;

    RestockSubscriptionController(
            RestockSubscriptionRepository subscriptions, RestockNoticeService notices) {
        this.subscriptions = subscriptions;
        this.notices = notices;
    }

    @Operation(
            summary = "List your back-in-stock subscriptions",
            description = "Returns subscriptions, newest first.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/restock-subscriptions")
    List<SubscribedProduct> list(Caller caller) {
        return listOfCustomer(caller.id().value());
    }

    /// @param id the customer ID
    @Operation(
            summary = "List a customer's back-in-stock subscriptions",
            description = "For a data export by staff.")
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/customers/{id}/restock-subscriptions")
    List<SubscribedProduct> listOfCustomer(@PathVariable UUID id) {
        return subscriptions.of(new CustomerId(id)).stream().map(SubscribedProduct::new).toList();
    }

    /// @param id the product ID
    @Operation(
            summary = "Retrieve a back-in-stock subscription",
            description = "`subscribed` is false once the subscription has ended.")
    @RolesAllowed("CUSTOMER")
    @GetMapping(PATH)
    RestockSubscription find(@PathVariable UUID id, Caller caller) {
        return new RestockSubscription(subscriptions.isSubscribed(caller.id(), new ProductId(id)));
    }

    /// @param id the product ID
    @Operation(
            summary = "Create a back-in-stock subscription",
            description =
                    """
                    Emails the customer once when the product is back in stock. The subscription ends
                    with that email, when they order the product, or on `DELETE`. A customer can have
                    up to 1,000 subscriptions. This endpoint is idempotent.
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

    /// @param id the product ID
    @Operation(
            summary = "Delete a back-in-stock subscription",
            description = "This endpoint is idempotent.")
    @RolesAllowed("CUSTOMER")
    @DeleteMapping(PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unsubscribe(@PathVariable UUID id, Caller caller) {
        notices.unsubscribe(caller.id(), new ProductId(id));
    }

    /// A product with a back-in-stock subscription.
    ///
    /// @param productId the product ID
    record SubscribedProduct(ProductId productId) {}

    /// The status of a back-in-stock subscription.
    ///
    /// @param subscribed whether the subscription is active
    record RestockSubscription(boolean subscribed) {}
}
