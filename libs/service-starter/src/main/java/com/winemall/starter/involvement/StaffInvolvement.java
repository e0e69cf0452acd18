package com.winemall.starter.involvement;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.starter.web.Caller;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/// Reports the orders and customers that a write by staff or an API key concerns, so that ballots
/// can publish it (ADR 123). [StaffInvolvementInterceptor] reports those that the route names. Call
/// [#report] for any others, in the transaction of the write.
public class StaffInvolvement {

    private static final Pattern SUBJECT =
            Pattern.compile("(?<=/(?:orders|users|customers)/)\\{\\w+}|\\{(?:orderId|customerId)}");

    private final Sink sink;
    private final Clock clock;

    public StaffInvolvement(Sink sink, Clock clock) {
        this.sink = sink;
        this.clock = clock;
    }

    /// Returns the path variables of a route that identify an order or a customer.
    public static List<String> subjectVariablesOf(String route) {
        return SUBJECT.matcher(route)
                .results()
                .map(it -> it.group().replaceAll("[{}]", ""))
                .toList();
    }

    /// Reads an ID as Spring does for a controller, and returns empty for any other text.
    public static Optional<UUID> subjectOf(String id) {
        try {
            return Optional.of(UUID.fromString(id.trim()));
        } catch (IllegalArgumentException noId) {
            return Optional.empty();
        }
    }

    /// Does nothing unless this thread handles a request of staff or an API key.
    public void report(Collection<UUID> subjects) {
        if (Caller.currentStaff().isPresent()) {
            var now = clock.instant();
            Map<UUID, Instant> times = new HashMap<>();
            subjects.forEach(it -> times.put(it, now));
            report(times);
        }
    }

    /// Like [#report(Collection)], with the time from which the write counts for each subject. That
    /// time replaces the interceptor's.
    public void report(Map<UUID, Instant> subjects) {
        var staff = Caller.currentStaff().orElse(null);
        if (staff == null) {
            return;
        }
        var reports =
                subjects.entrySet().stream()
                        .filter(it -> !it.getKey().equals(staff.id().value()))
                        .map(it -> new StaffInvolved(it.getKey(), it.getValue()))
                        .toList();
        if (!reports.isEmpty()) {
            sink.add(reports);
        }
        var request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            subjects.keySet()
                    .forEach(it ->
                            request.setAttribute(
                                    reportedAttribute(it), true, RequestAttributes.SCOPE_REQUEST));
        }
    }

    static String reportedAttribute(UUID subject) {
        return StaffInvolvement.class.getName() + "." + subject;
    }

    /// Delivers reports to order-service's database. The default is the outbox.
    public interface Sink {

        /// Joins the current transaction, if there is one. Idempotent.
        void add(List<StaffInvolved> reports);
    }
}
