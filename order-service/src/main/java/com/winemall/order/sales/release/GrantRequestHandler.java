package com.winemall.order.sales.release;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.placement.PlaceOrderHandler;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.shop.StockClient;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Grants a customer's request for more units with an ordinary order at the release's price. The
/// release has returned its units by then, so the order draws from the free stock. It gets no units
/// that are kept for the product's backorders.
@Component
public class GrantRequestHandler {

    private static final Logger log = LoggerFactory.getLogger(GrantRequestHandler.class);

    private final SaleChangeService saleChanges;
    private final AllocationRequestRepository requests;

    private final PlaceOrderHandler placeHandler;
    private final StockClient stock;
    private final Clock clock;

    GrantRequestHandler(
            SaleChangeService saleChanges,
            AllocationRequestRepository requests,
            PlaceOrderHandler placeHandler,
            StockClient stock,
            Clock clock) {
        this.saleChanges = saleChanges;
        this.requests = requests;

        this.placeHandler = placeHandler;
        this.stock = stock;
        this.clock = clock;
    }

    /// @param orderId the ID for the new order
    public Outcome handle(Sale release, UUID requestId, int quantity, OrderId orderId) {
        // A rejected order would tell the customer of a cancellation, so the stock is checked
        // first.
        var wine = release.plan().productId();
        boolean isShort = stock.of(List.of(wine)).getOrDefault(wine, quantity) < quantity;
        // The release is locked, so that its cancellation either sees the order or prevents it.
        return saleChanges
                .change(
                        release.id(),
                        it -> grant(it.current(), requestId, quantity, isShort, orderId))
                .orElseGet(Outcome.NotFound::new);
    }

    private Outcome grant(
            Sale release, UUID requestId, int quantity, boolean isShort, OrderId orderId) {
        var saleId = release.id();
        var request = requests.lock(saleId, requestId).orElse(null);
        if (request == null) {
            return new Outcome.NotFound();
        }
        var rejection = check(release, request, quantity);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        if (isShort) {
            return new Outcome.NoStock();
        }
        var order = order(orderId, request, quantity, release);
        if (!(placeHandler.placeGranted(order) instanceof PlaceOrder.Outcome.Placed)) {
            return new Outcome.Paused();
        }
        var granted = request.granted(quantity, orderId);
        requests.storeDecided(List.of(granted));
        log.atInfo()
                .addKeyValue("saleId", saleId)
                .addKeyValue("orderId", orderId)
                .addKeyValue("quantity", quantity)
                .log("request granted");
        return new Outcome.Granted(granted, order);
    }

    /// Returns why the state of the release or of the request does not allow this grant.
    static Optional<Outcome> check(Sale release, AllocationRequest request, int quantity) {
        if (release.cancellation() != null) {
            return Optional.of(new Outcome.SaleCancelled());
        }
        if (request.orderId() != null) {
            return Optional.of(new Outcome.AlreadyGranted(request.orderId()));
        }
        if (quantity > request.quantity()) {
            return Optional.of(new Outcome.TooMany(request.quantity()));
        }
        return release.status() == SaleStatus.CLOSED
                ? Optional.empty()
                : Optional.of(new Outcome.NotClosed());
    }

    private Order order(OrderId id, AllocationRequest request, int quantity, Sale release) {
        long price = Objects.requireNonNull(release.plan().price());
        var terms =
                new Placement.Terms(
                        OrderOrigin.ALLOCATION_REQUEST,
                        WhenOutOfStock.CANCEL,
                        null,
                        release.plan().paymentWindow(),
                        0);
        var line = LineItem.agreed(release.plan().productId(), quantity, price);
        return Order.ofSale(
                id,
                request.customerId(),
                List.of(line),
                terms,
                OrderTimes.STANDARD,
                clock.instant());
    }

    public sealed interface Outcome {

        record Granted(AllocationRequest request, Order order) implements Outcome {}

        /// The customer has withdrawn the request or deleted the account, or there was none.
        record NotFound() implements Outcome {}

        record AlreadyGranted(OrderId orderId) implements Outcome {}

        record TooMany(int requested) implements Outcome {}

        /// The release has not returned its units yet.
        record NotClosed() implements Outcome {}

        record NoStock() implements Outcome {}

        record SaleCancelled() implements Outcome {}

        /// Too many orders of the customer have just ended unpaid.
        record Paused() implements Outcome {}
    }
}
