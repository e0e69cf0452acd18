package com.winemall.notification.order;

import com.winemall.starter.audit.RestatedEvent;
import jakarta.validation.Valid;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Writes the mails of lost events. order-orchestrator calls it with the token of the operator who
/// runs the repair; the gateway has no route to it.
@RestController
class MissingMailController {

    private final OrderProgressListener progress;
    private final TransactionOperations transaction;

    MissingMailController(OrderProgressListener progress, TransactionOperations transaction) {
        this.progress = progress;
        this.transaction = transaction;
    }

    @PostMapping("/repairs/order-mails")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void write(@RequestBody List<@Valid RestatedEvent> events) {
        transaction.executeWithoutResult(_ -> progress.writeMissing(events));
    }
}
