package com.winemall.notification.webhook;

import com.winemall.contracts.SecurityChange;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.content.StaffMail.SecurityNotice;
import com.winemall.notification.staff.AdministratorNotices;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.WebhookSignatures;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequired;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators manage endpoints, and inspect what was sent to them. Each change ends an
/// endpoint's pause, so that its effect is seen at once.
@RestController
@RequestMapping("/api/webhooks")
class WebhookEndpointController {

    private final AdministratorNotices notices;
    private final Clock clock;
    private final Endpoints endpoints;
    private final Deliveries deliveries;
    private final WebhookClient client;
    private final TransactionOperations transaction;
    private final IdGenerator ids;

    WebhookEndpointController(
            AdministratorNotices notices,
            Clock clock,
            Endpoints endpoints,
            Deliveries deliveries,
            WebhookClient client,
            TransactionOperations transaction,
            IdGenerator ids) {
        this.notices = notices;
        this.clock = clock;
        this.endpoints = endpoints;
        this.deliveries = deliveries;
        this.client = client;
        this.transaction = transaction;
        this.ids = ids;
    }

    @Operation(
            summary = "List the endpoints of webhooks",
            description =
                    """
                    An endpoint `needsAttention` if it has failed for two hours, or if its answer
                    410 has turned it off.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    List<WebhookEndpoint> list() {
        return endpoints.all();
    }

    @Operation(
            summary = "Get an endpoint of webhooks",
            description =
                    """
                    An endpoint `needsAttention` if it has failed for two hours, or if its answer
                    410 has turned it off.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}")
    WebhookEndpoint find(@PathVariable UUID id) {
        return endpoints.all().stream()
                .filter(it -> it.id().equals(id))
                .findAny()
                .orElseThrow(() ->
                        new ProblemException(CommonProblem.NOT_FOUND, "There is no webhook " + id));
    }

    @Operation(
            summary = "Add an endpoint of webhooks, and get its secret once",
            description =
                    """
                    A shop can have ten endpoints. `docs/integrations.md` describes the events. The
                    call needs a login of the last five minutes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "401 INSUFFICIENT_USER_AUTHENTICATION",
        "409 TOO_MANY_WEBHOOKS",
        "422 URL_NOT_ALLOWED"
    })
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    WebhookSecret add(Caller caller, @Valid @RequestBody WebhookForm body) {
        StepUpRequired.check(clock.instant());
        requireAllowed(body.url());
        var id = ids.next();
        var secret = WebhookSignatures.newSecret();
        transaction.executeWithoutResult(_ -> {
            if (!endpoints.add(id, body, secret)) {
                throw new ProblemException(
                        NotificationProblem.TOO_MANY_WEBHOOKS,
                        "A shop can have " + Endpoints.MAX + " webhooks; delete one first");
            }
            tellAdministrators(SecurityChange.WEBHOOK_ADDED, id, caller);
        });
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook added");
        return new WebhookSecret(id, secret, null);
    }

    @Operation(
            summary = "Change an endpoint of webhooks, or turn it on or off",
            description =
                    """
                    What is sent to an endpoint that is not `active` waits until it is. The call
                    needs a login of the last five minutes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND", "422 URL_NOT_ALLOWED"})
    @PutMapping("/{id}")
    WebhookEndpoint change(
            @PathVariable UUID id, Caller caller, @Valid @RequestBody WebhookForm body) {
        StepUpRequired.check(clock.instant());
        if (!find(id).url().equals(body.url())) {
            requireAllowed(body.url());
        }
        transaction.executeWithoutResult(_ -> {
            endpoints.change(id, body);
            tellAdministrators(SecurityChange.WEBHOOK_CHANGED, id, caller);
        });
        endpoints.resume(id);
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook changed");
        return find(id);
    }

    @Operation(
            summary = "Delete an endpoint of webhooks",
            description = "The endpoint gets no further events.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id, Caller caller) {
        endpoints.delete(find(id).id());
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook deleted");
    }

    /// Only two secrets sign, so a second call within a day ends the oldest one at once.
    @Operation(
            summary = "Make a new secret; the previous one signs as well for a day",
            description =
                    """
                    A second call within those 24 hours ends the oldest secret at once, and answers
                    `endedEarlierSecret: true`. The call needs a login of the last five minutes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @PostMapping("/{id}/secret")
    WebhookSecret replaceSecret(@PathVariable UUID id, Caller caller) {
        StepUpRequired.check(clock.instant());
        boolean endsEarlierSecret = find(id).previousSecretUntil() != null;
        var secret = WebhookSignatures.newSecret();
        transaction.executeWithoutResult(_ -> {
            endpoints.replaceSecret(id, secret);
            tellAdministrators(SecurityChange.WEBHOOK_SECRET_REPLACED, id, caller);
        });
        endpoints.resume(id);
        SecurityLog.about(caller.id())
                .addKeyValue("webhookId", id)
                .log("secret of a webhook replaced");
        return new WebhookSecret(id, secret, endsEarlierSecret ? true : null);
    }

    @Operation(
            summary = "Send a test event to an endpoint",
            description = "The answer is the delivery, which is sent before the waiting ones.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/{id}/tests")
    @ResponseStatus(HttpStatus.ACCEPTED)
    WebhookDelivery test(@PathVariable UUID id) {
        var deliveryId = ids.next();
        deliveries.storeTest(find(id).id(), deliveryId);
        endpoints.resume(id);
        return delivery(id, deliveryId);
    }

    @Operation(
            summary = "List the events of an endpoint, the newest first",
            description = "The status of a delivery is `PENDING`, `DELIVERED` or `FAILED`.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}/deliveries")
    PageOf<WebhookDelivery> deliveries(
            @PathVariable UUID id,
            @RequestParam(required = false) WebhookDelivery.@Nullable Status status,
            @Valid Paging paging) {
        paging.refuseAfter();
        return deliveries.page(find(id).id(), status, paging);
    }

    @Operation(
            summary = "Send an event to its endpoint again",
            description = "The answer is the delivery, which is sent before the waiting ones.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/{id}/deliveries/{deliveryId}/resend")
    @ResponseStatus(HttpStatus.ACCEPTED)
    WebhookDelivery resend(@PathVariable UUID id, @PathVariable UUID deliveryId) {
        deliveries.resend(find(id).id(), deliveryId);
        endpoints.resume(id);
        return delivery(id, deliveryId);
    }

    @Operation(
            summary = "Send all events that an endpoint has not received",
            description = "These events are due at once. The answer is the endpoint.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/{id}/resend")
    @ResponseStatus(HttpStatus.ACCEPTED)
    WebhookEndpoint resendMissing(@PathVariable UUID id) {
        deliveries.resendMissing(find(id).id());
        endpoints.resume(id);
        return find(id);
    }

    /// The notice has only the host of the URL, because its path may be a secret.
    private void tellAdministrators(SecurityChange change, UUID id, Caller by) {
        var endpoint = find(id);
        var subjects = List.of(endpoint.name(), URI.create(endpoint.url()).getHost());
        notices.add(
                id,
                new SecurityNotice(change, subjects, List.of(), by.name(), clock.instant()),
                null);
    }

    private WebhookDelivery delivery(UUID endpoint, UUID id) {
        return deliveries
                .find(endpoint, id)
                .orElseThrow(() ->
                        new ProblemException(
                                CommonProblem.NOT_FOUND, "There is no delivery " + id));
    }

    private void requireAllowed(String url) {
        if (!client.allows(url)) {
            throw new ProblemException(
                    NotificationProblem.URL_NOT_ALLOWED,
                    "Use a public https URL without a user name, or ask the operator to allow the network");
        }
    }

    /// @param id of the endpoint
    /// @param endedEarlierSecret true if the secret before the previous one was still signing, and
    ///   has stopped now; else absent
    record WebhookSecret(UUID id, Secret secret, @Nullable Boolean endedEarlierSecret) {}
}
