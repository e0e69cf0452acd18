package com.winemall.order.orders;

import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository.Locked;
import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.starter.IdGenerator;
import java.time.Clock;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Opens a batch with what the rules need: the time, the settings, the calendar and the tables.
@Component
class OrderBatchFactory {

    private final OrderBatchStore store;
    private final Supplier<OrderSettings> settings;
    private final ShopCalendar calendar;
    private final DataLossShippingGate shippingGate;
    private final MatchedTransferLookup transfers;
    private final IdGenerator ids;
    private final Clock clock;

    OrderBatchFactory(
            OrderBatchStore store,
            Supplier<OrderSettings> settings,
            ShopCalendar calendar,
            DataLossShippingGate shippingGate,
            MatchedTransferLookup transfers,
            IdGenerator ids,
            Clock clock) {
        this.store = store;
        this.settings = settings;
        this.calendar = calendar;
        this.shippingGate = shippingGate;
        this.transfers = transfers;
        this.ids = ids;
        this.clock = clock;
    }

    OrderBatch open(Locked locked) {
        var sources = store.sources(locked, calendar, shippingGate, transfers);
        return new OrderBatch(clock.instant(), settings.get(), ids::next, locked.orders(), sources);
    }
}
