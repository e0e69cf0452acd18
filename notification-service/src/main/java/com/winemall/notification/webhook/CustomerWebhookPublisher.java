package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.user.UserEvent.CustomerLeft;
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
    public void store(List<CustomerLeft> left) {
        deliveries.store(left.stream().map(CustomerWebhookPublisher::of).toList());
    }

    private static WebhookEvent of(CustomerLeft left) {
        var type = WebhookType.CUSTOMER_DELETED;
        return new WebhookEvent(
                UUID.nameUUIDFromBytes((type + "/" + left.customerId()).getBytes(UTF_8)),
                type,
                left.at(),
                new WebhookEvent.AboutCustomer(left.customerId().value()));
    }
}
