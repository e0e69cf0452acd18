package com.winemall.notification.webhook;

import com.winemall.contracts.user.SecurityChange;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.content.StaffEmail.SecurityNotice;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.starter.web.StepUpRequiredException;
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

    private final AdministratorNoticeJob notices;
    private final Clock clock;
    private final WebhookEndpointRepository endpoints;
    private final WebhookDeliveryRepository deliveries;
    private final WebhookClient client;
    private final TransactionOperations transaction;
    private final IdGenerator ids;

    WebhookEndpointController(
            AdministratorNoticeJob notices,
            Clock clock,
            WebhookEndpointRepository endpoints,
            WebhookDeliveryRepository deliveries,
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
            summary = "List webhook endpoints",
            description =
                    """
                    `needsAttention` is true if an endpoint is suspended, has been failing for two
                    hours or was disabled by a 410 response.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    List<WebhookEndpoint> list() {
        return endpoints.all();
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Retrieve a webhook endpoint",
            description =
                    """
                    `needsAttention` is true if the endpoint is suspended, has been failing for two
                    hours or was disabled by a 410 response.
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
            summary = "Create a webhook endpoint",
            description =
                    """
                    Returns the signing secret, which cannot be retrieved later. A shop can have up
                    to ten endpoints. See `docs/how-to/integrations.md` for the events. Requires a login
                    within the last five minutes (step-up authentication).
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
        StepUpRequiredException.check(clock.instant());
        requireAllowed(body.url());
        var id = ids.next();
        var secret = WebhookSecrets.create();
        transaction.executeWithoutResult(_ -> {
            if (!endpoints.add(id, body, secret)) {
                throw new ProblemException(
                        NotificationProblem.TOO_MANY_WEBHOOKS,
                        "A shop can have "
                                + WebhookEndpointRepository.MAX
                                + " webhooks; delete one first");
            }
            notifyAdministrators(SecurityChange.WEBHOOK_ADDED, id, caller);
        });
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook added");
        return new WebhookSecret(id, secret, null);
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Update a webhook endpoint",
            description =
                    """
                    Set `active` to enable or disable the endpoint. Pending deliveries wait while it
                    is disabled. Requires a login within the last five minutes (step-up
                    authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND", "422 URL_NOT_ALLOWED"})
    @PutMapping("/{id}")
    WebhookEndpoint change(
            @PathVariable UUID id, Caller caller, @Valid @RequestBody WebhookForm body) {
        StepUpRequiredException.check(clock.instant());
        if (!find(id).url().equals(body.url())) {
            requireAllowed(body.url());
        }
        transaction.executeWithoutResult(_ -> {
            endpoints.change(id, body);
            notifyAdministrators(SecurityChange.WEBHOOK_CHANGED, id, caller);
        });
        endpoints.resume(id);
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook changed");
        return find(id);
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Confirm a suspended webhook endpoint",
            description =
                    """
                    A data loss suspends all endpoints, because it may have undone a deletion, a new
                    URL or a rotation. Check the endpoint, and rotate its secret if in doubt. Its
                    pending deliveries are then sent. Requires a login within the last five minutes
                    (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @PostMapping("/{id}/confirmation")
    WebhookEndpoint confirm(@PathVariable UUID id, Caller caller) {
        StepUpRequiredException.check(clock.instant());
        if (find(id).suspended()) {
            transaction.executeWithoutResult(_ -> {
                endpoints.confirm(id);
                notifyAdministrators(SecurityChange.WEBHOOK_CHANGED, id, caller);
            });
            endpoints.resume(id);
            SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook confirmed");
        }
        return find(id);
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Delete a webhook endpoint",
            description = "The endpoint receives no further events.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id, Caller caller) {
        endpoints.delete(find(id).id());
        SecurityLog.about(caller.id()).addKeyValue("webhookId", id).log("webhook deleted");
    }

    /// Only two secrets sign, so a second call within a day ends the oldest one at once.
    ///
    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Rotate a webhook signing secret",
            description =
                    """
                    Events are signed with both the new and the previous secret for 24 hours. A
                    second rotation in that period revokes the oldest secret immediately and returns
                    `endedEarlierSecret: true`. Requires a login within the last five minutes
                    (step-up authentication).
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"401 INSUFFICIENT_USER_AUTHENTICATION", "404 NOT_FOUND"})
    @PostMapping("/{id}/secret")
    WebhookSecret replaceSecret(@PathVariable UUID id, Caller caller) {
        StepUpRequiredException.check(clock.instant());
        boolean endsEarlierSecret = find(id).previousSecretUntil() != null;
        var secret = WebhookSecrets.create();
        transaction.executeWithoutResult(_ -> {
            endpoints.replaceSecret(id, secret);
            notifyAdministrators(SecurityChange.WEBHOOK_SECRET_REPLACED, id, caller);
        });
        endpoints.resume(id);
        SecurityLog.about(caller.id())
                .addKeyValue("webhookId", id)
                .log("secret of a webhook replaced");
        return new WebhookSecret(id, secret, endsEarlierSecret ? true : null);
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Send a test webhook",
            description = "Returns the delivery, which is sent ahead of the queue.")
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

    /// @param id the webhook endpoint ID
    /// @param status the delivery status to filter by
    @Operation(
            summary = "List webhook deliveries",
            description = "Returns the endpoint's deliveries, newest first.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}/deliveries")
    PageOf<WebhookDelivery> deliveries(
            @PathVariable UUID id,
            @RequestParam(required = false) WebhookDelivery.@Nullable Status status,
            @Valid Paging paging) {
        paging.rejectAfter();
        return deliveries.page(find(id).id(), status, paging);
    }

    /// @param id the webhook endpoint ID
    /// @param deliveryId the delivery ID
    @Operation(
            summary = "Resend a webhook delivery",
            description = "Returns the delivery, which is sent ahead of the queue.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/{id}/deliveries/{deliveryId}/resend")
    @ResponseStatus(HttpStatus.ACCEPTED)
    WebhookDelivery resend(@PathVariable UUID id, @PathVariable UUID deliveryId) {
        deliveries.resend(find(id).id(), deliveryId);
        endpoints.resume(id);
        return delivery(id, deliveryId);
    }

    /// @param id the webhook endpoint ID
    @Operation(
            summary = "Retry all undelivered webhooks",
            description =
                    """
                    Schedules all undelivered events for immediate delivery, and returns the
                    endpoint.
                    """)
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
    private void notifyAdministrators(SecurityChange change, UUID id, Caller by) {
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

    /// A webhook endpoint's new signing secret.
    ///
    /// @param id the endpoint ID
    /// @param secret the signing secret, which is returned only once
    /// @param endedEarlierSecret true if this rotation revoked a still-valid secret older than the
    ///   previous one; otherwise absent
    record WebhookSecret(UUID id, Secret secret, @Nullable Boolean endedEarlierSecret) {}
}
