package com.winemall.notification.mail;

import com.winemall.audit.order.MailTraceApi;
import com.winemall.audit.order.OrderTrace;
import com.winemall.contracts.OrderId;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MailTraceController implements MailTraceApi {

    private final MailQueryRepository mails;

    MailTraceController(MailQueryRepository mails) {
        this.mails = mails;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
        return mails.customerOf(new OrderId(id))
                .map(customer -> new OrderTrace(customer, List.of(), null))
                .orElse(OrderTrace.NONE);
    }
}
