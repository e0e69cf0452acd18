package com.winemall.order.sales.entry;

import com.winemall.contracts.order.EntryDecided;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import java.util.List;
import org.springframework.stereotype.Component;

/// Stores the entry results that instances of versions 1.0 and 1.1 have published, during and after
/// a rolling upgrade. Later versions write the history directly.
@Component
class EntryHistoryListener extends BatchListener<EntryDecided> {

    private final EntryHistoryRepository history;

    EntryHistoryListener(EntryHistoryRepository history) {
        super(Topics.ORDER_ENTRIES, "entry-history");
        this.history = history;
    }

    @Override
    protected void handle(List<EntryDecided> results) {
        history.add(results);
    }
}
