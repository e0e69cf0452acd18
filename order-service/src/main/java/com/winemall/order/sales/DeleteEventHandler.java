package com.winemall.order.sales;

import com.winemall.contracts.EventId;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Closes and hides a sale event that was planned by mistake (ADR 50). Its units go back as those
/// of any closed event.
@Component
@Transactional
public class DeleteEventHandler {

    private static final Logger log = LoggerFactory.getLogger(DeleteEventHandler.class);

    private final SaleEvents events;
    private final RunEventHandler running;
    private final Clock clock;

    DeleteEventHandler(SaleEvents events, RunEventHandler running, Clock clock) {
        this.events = events;
        this.running = running;
        this.clock = clock;
    }

    public Outcome handle(EventId id) {
        var event = events.lockUndeleted(id).orElse(null);
        if (event == null) {
            return Outcome.UNKNOWN_EVENT;
        }
        if (events.hasCustomers(id)) {
            return Outcome.HAS_CUSTOMERS;
        }
        // Redis may have admissions that the database does not know yet.
        if (event.status() == EventStatus.OPEN || event.status() == EventStatus.CLOSING) {
            return Outcome.OPEN;
        }
        if (events.isHeir(id)) {
            return Outcome.HEIR;
        }
        running.close(id);
        events.markDeleted(id, clock.instant());
        log.atInfo().addKeyValue("eventId", id).log("event deleted");
        return Outcome.DELETED;
    }

    public enum Outcome {
        DELETED,
        UNKNOWN_EVENT,
        HAS_CUSTOMERS,
        OPEN,
        HEIR
    }
}
