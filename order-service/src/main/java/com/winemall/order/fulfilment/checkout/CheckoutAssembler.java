package com.winemall.order.fulfilment.checkout;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.order.fulfilment.address.AddressRules;
import com.winemall.order.fulfilment.address.AddressSearch;
import com.winemall.order.fulfilment.address.DeliveryTerms;
import com.winemall.order.fulfilment.checkout.OrderCheckout.AddressQuote;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.payments.PaymentMethodPolicy;
import com.winemall.order.orders.queries.SavedChoices;
import com.winemall.order.orders.queries.SavedChoicesRepository;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Builds the checkouts of orders, for the live feed and for HTTP requests alike.
@Component
public class CheckoutAssembler {

    private final SavedChoicesRepository savedChoices;
    private final PaymentMethodPolicy paymentMethodPolicy;
    private final Optional<AddressSearch> search;
    private final Supplier<OrderSettings> settings;
    private final Clock clock;

    CheckoutAssembler(
            SavedChoicesRepository savedChoices,
            PaymentMethodPolicy paymentMethodPolicy,
            Optional<AddressSearch> search,
            Supplier<OrderSettings> settings,
            Clock clock) {
        this.savedChoices = savedChoices;
        this.paymentMethodPolicy = paymentMethodPolicy;
        this.search = search;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns one checkout per order, in the same sequence. One query reads the saved choices of
    /// all customers.
    ///
    /// @param groups returns the groups in a customer's access token
    /// @param names returns the name in that token
    public List<OrderCheckout> assemble(
            List<Order> orders,
            Function<CustomerId, Set<CustomerGroupId>> groups,
            Function<CustomerId, String> names) {
        var saved =
                savedChoices.ofAll(
                        orders.stream()
                                .filter(it -> it.fulfilment() == null)
                                .map(Order::customerId)
                                .collect(Collectors.toSet()),
                        names);
        return orders.stream()
                .map(it ->
                        checkoutOf(
                                it,
                                groups.apply(it.customerId()),
                                it.fulfilment() == null ? saved.get(it.customerId()) : null))
                .toList();
    }

    private OrderCheckout checkoutOf(
            Order order, Set<CustomerGroupId> groups, @Nullable SavedChoices saved) {
        var methods = paymentMethodPolicy.withWindows(paymentMethodPolicy.of(order, groups));
        var shop = settings.get();
        if (saved == null || !preselectsDelivery(saved, shop)) {
            return new OrderCheckout(methods, saved, null, null);
        }
        var addresses = saved.addresses();
        return new OrderCheckout(
                methods,
                saved,
                AddressRules.of(shop, search.orElse(null)),
                addresses.isEmpty() ? null : quote(order, addresses.getFirst().address(), shop));
    }

    private static boolean preselectsDelivery(SavedChoices saved, OrderSettings shop) {
        return shop.fulfilment().delivery()
                && (saved.fulfilmentType() == Fulfilment.Type.DELIVERY
                        || shop.fulfilment().openStores().isEmpty());
    }

    private @Nullable AddressQuote quote(Order order, Fulfilment.Address to, OrderSettings shop) {
        return DeliveryTerms.at(shop, to.country(), to.postalCode(), clock.instant())
                .map(terms ->
                        new AddressQuote(
                                to.country(),
                                to.postalCode(),
                                order.bill().subtotal(),
                                terms.quote(order)))
                .orElse(null);
    }
}
