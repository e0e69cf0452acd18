package com.winemall.order.invoices;

import com.winemall.contracts.OrderId;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.sections.Invoicing;
import com.winemall.starter.settings.SettingsReadModel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads the [InvoiceState] of an order.
@Component
class InvoiceStateReader {

    private final MoneyMovementRepository movements;
    private final InvoiceRepository invoices;
    private final BillingAddressRepository addresses;
    private final OrderRepository orders;
    private final SettingsReadModel settings;

    InvoiceStateReader(
            MoneyMovementRepository movements,
            InvoiceRepository invoices,
            BillingAddressRepository addresses,
            OrderRepository orders,
            SettingsReadModel settings) {
        this.movements = movements;
        this.invoices = invoices;
        this.addresses = addresses;
        this.orders = orders;
        this.settings = settings;
    }

    /// Reads the settings from the database, because those in memory may be a second old. A payment
    /// in that second would get no invoice, or one too many.
    ShopSettings storedSettings() {
        return settings.stored().map(settings::read).orElseGet(settings::get);
    }

    /// An order whose documents are erased has an empty state, so that it gets no further ones.
    InvoiceState of(OrderId order, Invoicing invoicing) {
        var issued = invoices.documentsOf(order).orElse(null);
        if (issued == null) {
            return new InvoiceState(List.of(), List.of(), null);
        }
        var ids = Set.of(order);
        var bookings =
                bookedSums(ids, invoicing).isEmpty()
                        ? List.<Booking>of()
                        : InvoicedOrder.invoicedAmong(movements.bookingsOf(ids), invoicing);
        return new InvoiceState(bookings, issued, addressOf(order).orElse(null));
    }

    /// An order that reinstates another has that one's billing address until it gets its own.
    private Optional<BillingAddressRepository.Stored> addressOf(OrderId order) {
        return addresses
                .of(order)
                .or(() ->
                        orders.find(order)
                                .map(it -> it.placement().reinstates())
                                .flatMap(this::addressOf));
    }

    /// Returns the sum of the bookings of each order that was paid after invoices were first turned
    /// on. No other order can have a document.
    ///
    /// @param among the order IDs to include, or null for all orders
    Map<OrderId, Long> bookedSums(@Nullable Set<OrderId> among, Invoicing invoicing) {
        return invoicing
                .firstEnabledAt()
                .map(since -> movements.sumsOfOrdersPaidSince(since, among))
                .orElse(Map.of());
    }

    /// Whether the books have no money for this order.
    boolean isUnpaid(OrderId order) {
        return movements.sumsOfOrdersPaidSince(Instant.EPOCH, Set.of(order)).getOrDefault(order, 0L)
                == 0;
    }
}
