package com.winemall.order.sales.entry;

import com.winemall.contracts.Topics;
import com.winemall.contracts.order.EntryDecided;
import com.winemall.starter.messaging.BatchListener;
import java.util.List;
import org.springframework.stereotype.Component;

/// Stores the results of entries. Even a rush causes only one insert every 200 ms; results that
/// arrive faster wait in Kafka until the rush is over.
@Component
class EntryHistoryListener extends BatchListener<EntryDecided> {

    private final EntryHistory history;

    EntryHistoryListener(EntryHistory history) {
        super(Topics.ORDER_ENTRIES, "entry-history");
        this.history = history;
    }

    @Override
    protected void handle(List<EntryDecided> results) {
        history.add(results);
    }
}
