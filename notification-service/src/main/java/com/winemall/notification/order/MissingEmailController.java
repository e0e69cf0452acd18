package com.winemall.notification.order;

import com.winemall.audit.order.MissingEmailApi;
import com.winemall.audit.order.RepublishedEvent;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MissingEmailController implements MissingEmailApi {

    private final OrderProgressListener progress;
    private final TransactionOperations transaction;

    MissingEmailController(OrderProgressListener progress, TransactionOperations transaction) {
        this.progress = progress;
        this.transaction = transaction;
    }

    @RolesAllowed("ADMIN")
    @Override
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void write(List<RepublishedEvent> events) {
        transaction.executeWithoutResult(_ -> progress.enqueueMissing(events));
    }
}
