package com.winemall.simulators.payments;

import com.winemall.simulators.web.InvalidParameterException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Lets a tester act as the customer's bank. The shop is notified by a webhook.
@RestController
class BankController {

    private final PaymentIntentRepository payments;
    private final PaymentWebhookSender webhooks;

    BankController(PaymentIntentRepository payments, PaymentWebhookSender webhooks) {
        this.payments = payments;
        this.webhooks = webhooks;
    }

    @PutMapping("/payment-intents/{id}/last-refund")
    PaymentIntent endRefund(@PathVariable String id, @RequestBody RefundChange body) {
        InvalidParameterException.unless(body.status() != null, "status", "is missing");
        return reported(payments.change(id, (intent, now) -> intent.endRefund(body.status(), now)));
    }

    @PutMapping("/payment-intents/{id}/dispute")
    PaymentIntent dispute(@PathVariable String id, @RequestBody DisputeChange body) {
        InvalidParameterException.unless(body.status() != null, "status", "is missing");
        return reported(payments.change(id, (intent, now) -> intent.dispute(body.status(), now)));
    }

    private PaymentIntent reported(PaymentIntent intent) {
        webhooks.changed(intent);
        return intent;
    }

    record RefundChange(PostCapture.RefundStatus status) {}

    record DisputeChange(PostCapture.DisputeStatus status) {}
}
