package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Notifies integrations of deleted accounts, so that they can delete their copies, too.
@Component
public class CustomerWebhookPublisher {

    private final WebhookDeliveryRepository deliveries;

    CustomerWebhookPublisher(WebhookDeliveryRepository deliveries) {
        this.deliveries = deliveries;
    }

    /// Call it in the transaction of the poll. A message that arrives again adds nothing.
    public void store(List<CustomerDeleted> deletions) {
        deliveries.store(deletions.stream().map(CustomerWebhookPublisher::of).toList());
    }

    private static WebhookEvent of(CustomerDeleted deletion) {
        var type = WebhookType.CUSTOMER_DELETED;
        return new WebhookEvent(
                UUID.nameUUIDFromBytes((type + "/" + deletion.customerId()).getBytes(UTF_8)),
                type,
                deletion.at(),
                new WebhookEvent.AboutCustomer(deletion.customerId().value()));
    }
}
