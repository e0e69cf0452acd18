package com.winemall.order.orders;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.core.actions.OrderFacts;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.DataLossShippingGate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads the facts about the orders of one response, without locks. Each kind of fact is read on
/// first use and for all orders at once, so most responses need no query.
@Component
public class OrderFactsReader {

    private final OrderRepository orders;
    private final OrderChildRepository<OrderDispute> disputes;
    private final Supplier<OrderSettings> settings;
    private final ShopCalendar calendar;
    private final DataLossShippingGate shippingGate;
    private final Clock clock;

    OrderFactsReader(
            OrderRepository orders,
            OrderChildRepository<OrderDispute> disputes,
            Supplier<OrderSettings> settings,
            ShopCalendar calendar,
            DataLossShippingGate shippingGate,
            Clock clock) {
        this.orders = orders;
        this.disputes = disputes;
        this.settings = settings;
        this.calendar = calendar;
        this.shippingGate = shippingGate;
        this.clock = clock;
    }

    /// The result is not thread-safe.
    public OrderFacts about(List<Order> shown) {
        return new StoredFacts(shown);
    }

    private final class StoredFacts implements OrderFacts {

        private final List<Order> shown;
        private final Instant now = clock.instant();
        private final OrderSettings shop = settings.get();

        private @Nullable Map<OrderId, List<Order>> boxes;
        private @Nullable Map<OrderId, Order> originals;
        private @Nullable Map<OrderId, List<OrderDispute>> disputesByOrder;
        private @Nullable ClosedDays closedDays;
        private @Nullable Boolean isShippingStopped;

        StoredFacts(List<Order> shown) {
            this.shown = shown;
        }

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public FulfilmentSettings fulfilment() {
            return shop.fulfilment();
        }

        @Override
        public long chargeMin() {
            return shop.payments().chargeMin();
        }

        @Override
        public List<Order> othersInBoxOf(Order order) {
            if (boxes == null) {
                boxes =
                        orders.inBoxes(idsOf(it -> it.handover().boxId())).stream()
                                .collect(
                                        groupingBy(it ->
                                                Objects.requireNonNull(it.handover().boxId())));
            }
            return boxes.getOrDefault(order.handover().boxId(), List.of()).stream()
                    .filter(it -> !it.id().equals(order.id()))
                    .toList();
        }

        @Override
        public Order originalOf(Order replacement) {
            if (originals == null) {
                originals =
                        orders.findAll(idsOf(it -> it.placement().replaces())).stream()
                                .collect(toMap(Order::id, it -> it));
            }
            return Objects.requireNonNull(originals.get(replacement.placement().replaces()));
        }

        @Override
        public List<OrderDispute> disputesOf(Order order) {
            if (disputesByOrder == null) {
                disputesByOrder =
                        disputes.of(idsOf(Order::id)).stream()
                                .collect(groupingBy(OrderDispute::orderId));
            }
            return disputesByOrder.getOrDefault(order.id(), List.of());
        }

        @Override
        public WithdrawalPeriod withdrawalPeriodOf(Order order) {
            if (closedDays == null) {
                closedDays = calendar.closedDays();
            }
            return WithdrawalPeriod.of(order, shop.law(), closedDays, calendar.publicHolidays());
        }

        @Override
        public boolean isShippingStopped() {
            if (isShippingStopped == null) {
                isShippingStopped = shippingGate.wasShippingJustStopped();
            }
            return isShippingStopped;
        }

        private Set<OrderId> idsOf(Function<Order, @Nullable OrderId> id) {
            return shown.stream().flatMap(it -> Stream.ofNullable(id.apply(it))).collect(toSet());
        }
    }
}
