package com.winemall.orchestrator.audit.rules;

import com.winemall.starter.Prefetch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.RestClientException;

/// A cursor over another service's list (keyset pagination). It stops at the end or at the first
/// failure. It prefetches one page, so that the services work at the same time.
public final class FactCursor {

    private final Function<UUID, List<Fact>> pages;
    private final Deque<Fact> buffer = new ArrayDeque<>();
    private Prefetch<List<Fact>> nextPage;
    private boolean atEnd;
    private @Nullable RestClientException failure;

    /// @param pages a function that fetches the page after an order ID
    public FactCursor(Function<UUID, List<Fact>> pages) {
        this.pages = pages;
        this.nextPage = Prefetch.start(() -> pages.apply(FactReader.BEFORE_ALL));
    }

    /// The id of the next order in the list.
    public Optional<UUID> next() {
        if (buffer.isEmpty() && !atEnd) {
            readPage();
        }
        return Optional.ofNullable(buffer.peek()).map(Fact::orderId);
    }

    /// Moves past this order if it is the next one.
    public Optional<Fact> take(UUID orderId) {
        return next().filter(orderId::equals).map(_ -> buffer.remove());
    }

    /// Why the list could not be read to its end.
    public Optional<RestClientException> failure() {
        return Optional.ofNullable(failure);
    }

    private void readPage() {
        try {
            buffer.addAll(nextPage.get());
        } catch (RestClientException e) {
            failure = e;
        }
        atEnd = buffer.isEmpty();
        if (!atEnd) {
            var last = buffer.getLast().orderId();
            nextPage = Prefetch.start(() -> pages.apply(last));
        }
    }
}
