package com.winemall.notification.order;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/notifications/new-order-recipients")
class NewOrderRecipientController {

    private static final Logger log = LoggerFactory.getLogger(NewOrderRecipientController.class);

    private final NewOrderRecipientRepository recipients;

    NewOrderRecipientController(NewOrderRecipientRepository recipients) {
        this.recipients = recipients;
    }

    /// Who gets an email for each paid order.
    @Operation(
            summary = "List new order notification recipients",
            description = "Returns up to 5 addresses that are notified of each paid order.")
    @RolesAllowed("ADMIN")
    @GetMapping
    Recipients find() {
        return new Recipients(recipients.all());
    }

    /// An empty list ends these emails.
    @Operation(
            summary = "Set new order notification recipients",
            description =
                    """
                    Each of up to 5 addresses receives an email for every order paid after it was
                    added. For pick-up orders, the email is delayed by 30 seconds and skipped if the
                    order has been picked up by then.
                    """)
    @RolesAllowed("ADMIN")
    @PutMapping
    Recipients replace(Caller caller, @Valid @RequestBody Recipients body) {
        recipients.replace(body.addresses().stream().map(EmailSyntax::normalizeIfValid).toList());
        log.atInfo().addKeyValue("callerId", caller.id()).log("recipients of new orders changed");
        return find();
    }

    /// The recipients of new order notifications.
    ///
    /// @param addresses the email addresses notified of each paid order
    record Recipients(@NotNull @Size(max = 5) List<@NotNull @ValidEmailAddress String> addresses) {}
}
