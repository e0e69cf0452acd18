package com.winemall.order.event;

import com.winemall.contracts.EventId;
import com.winemall.firstcome.AdmissionService;
import com.winemall.firstcome.Arrival;
import com.winemall.firstcome.Attempt;
import com.winemall.starter.FreshIds;
import com.winemall.starter.outbox.Rush;
import com.winemall.tokens.RehearsalToken;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;

/// Runs the code of entries before a sale event starts, so that the JVM has compiled it when the
/// crowd comes. The gateway sends them (ADR 51). They leave nothing in PostgreSQL, Redis or Kafka.
@Component
public class EntryRehearsal {

    private static final Duration LEAD = Duration.ofMinutes(10);

    /// Lets the compilers finish.
    private static final Duration QUIET_BEFORE_START = Duration.ofSeconds(10);

    private final SaleEvents events;
    private final AdmissionService admissions;
    private final Rush rush;
    private final FreshIds ids;
    private final Clock clock;
    private final RehearsalToken token;

    EntryRehearsal(
            SaleEvents events, AdmissionService admissions, Rush rush, FreshIds ids, Clock clock) {
        this.events = events;
        this.admissions = admissions;
        this.rush = rush;
        this.ids = ids;
        this.clock = clock;
        this.token = new RehearsalToken(clock);
    }

    /// The event to rehearse for, if it is the time. Not while a real crowd waits.
    public Optional<EventId> due() {
        var now = clock.instant();
        return rush.isOn()
                ? Optional.empty()
                : events.startingBetween(now.plus(QUIET_BEFORE_START), now.plus(LEAD));
    }

    /// In place of a customer's token.
    public Jwt token() {
        return token.verify();
    }

    /// @return for each entry what would become of it
    public List<Attempt> handleAll(List<EnterEvent> entries) {
        return admissions.rehearse(
                entries.stream()
                        .map(it -> new Arrival(ids.next(), ids.next(), it.key(), 1, null, null))
                        .toList());
    }
}
