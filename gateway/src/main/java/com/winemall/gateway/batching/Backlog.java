package com.winemall.gateway.batching;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.winemall.gateway.batching.EntryBatchQueue.Waiting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The entries that are queued behind a batch, and make the same request as one of its entries. The
/// batch lists them without their JWTs. If the release is sold out, the service rejects them in the
/// same round trip, except for the customers who hold a place (ADR 51).
record Backlog(List<Item> items) {

    static final Backlog NONE = new Backlog(List.of());

    /// About 11,000 ordinary entries fit.
    private static final int BYTES_MAX = 900 * 1024;

    private static final int ITEM_BYTES_WITHOUT_KEY = 52;

    /// @param queued the waiting entries. They stay queued, so one that is not rejected keeps its
    ///   position
    static Backlog behind(List<Waiting> batch, Iterable<Waiting> queued) {
        // The last entry with a request is the most likely one to find the release sold out.
        Map<Request, Integer> lastWith = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            lastWith.put(Request.of(batch.get(i).entry()), i);
        }
        List<Item> items = new ArrayList<>();
        int bytes = 0;
        for (var waiting : queued) {
            var sameAs = lastWith.get(Request.of(waiting.entry()));
            if (sameAs != null
                    && !waiting.outcome().isCancelled()
                    && waiting.isAfter(batch.get(sameAs))
                    && Entry.isPlain(waiting.entry().key())) {
                var item = new Item(waiting, sameAs);
                bytes += ITEM_BYTES_WITHOUT_KEY + item.key().length();
                if (bytes > BYTES_MAX) {
                    break;
                }
                items.add(item);
            }
        }
        return new Backlog(items);
    }

    /// @param sameAs the index of the batch's entry whose rejection this entry shares
    record Item(Waiting waiting, int sameAs) {

        String key() {
            return Objects.requireNonNullElse(waiting.entry().key(), "");
        }

        /// Returns the JSON array that the services read as a `BacklogEntry`.
        List<Object> encoded() {
            return List.of(sameAs, waiting.customer(), key());
        }
    }

    private record Request(String poolId, String body) {

        static Request of(Entry entry) {
            return new Request(entry.poolId(), new String(entry.body(), ISO_8859_1));
        }
    }
}
