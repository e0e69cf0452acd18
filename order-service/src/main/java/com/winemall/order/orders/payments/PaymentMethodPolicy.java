package com.winemall.order.orders.payments;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// The payment methods that a customer may choose now. A method that was chosen earlier stays valid
/// when the merchant turns it off.
@Component
public class PaymentMethodPolicy {

    private final CurrentSettings settings;
    private final SalePaymentMethodLookup sales;
    private final PaymentProvider provider;

    PaymentMethodPolicy(
            CurrentSettings settings, SalePaymentMethodLookup sales, PaymentProvider provider) {
        this.settings = settings;
        this.sales = sales;
        this.provider = provider;
    }

    /// Returns the methods for an order outside a sale.
    public Set<PaymentMethod> ofShop(Set<CustomerGroupId> groups) {
        return settings.get().paymentMethodsFor(groups, List.of(), provider.isConfigured());
    }

    /// Ignores whether the order is to be collected, because the customer can still change that.
    ///
    /// @param groups the customer's groups
    public Set<PaymentMethod> of(Order order, Set<CustomerGroupId> groups) {
        return settings.get()
                .paymentMethodsFor(groups, methodsOfSale(order), provider.isConfigured());
    }

    public List<OrderPaymentMethod> withWindows(Set<PaymentMethod> methods) {
        var offered = settings.get().paymentMethods();
        return methods.stream()
                .map(it ->
                        new OrderPaymentMethod(
                                it, it == PaymentMethod.PROVIDER ? null : offered.timeFor(it)))
                .toList();
    }

    /// @throws ProblemException `PAYMENT_METHOD_NOT_OFFERED`
    public void require(PaymentMethod method, Order order, Set<CustomerGroupId> groups) {
        requireAmong(of(order, groups), method);
    }

    private static void requireAmong(Set<PaymentMethod> offered, PaymentMethod method) {
        if (!offered.contains(method)) {
            throw new ProblemException(
                    OrderProblem.PAYMENT_METHOD_NOT_OFFERED,
                    "Choose among " + offered,
                    Map.of("methods", offered));
        }
    }

    /// Like [#require], for staff who choose for a caller. They decide about the customer, so a
    /// method for any group counts.
    public void requireForStaff(PaymentMethod method, Order order) {
        var shop = settings.get();
        var ofSale = methodsOfSale(order);
        var groups =
                Stream.concat(shop.paymentMethods().offered().stream(), ofSale.stream())
                        .flatMap(it -> it.groupIds().stream())
                        .map(CustomerGroupId::new)
                        .collect(Collectors.toSet());
        requireAmong(shop.paymentMethodsFor(groups, ofSale, provider.isConfigured()), method);
    }

    private List<OfferedMethod> methodsOfSale(Order order) {
        var sale = order.terms().saleId();
        return sale == null ? List.of() : sales.paymentMethodsOf(sale);
    }
}
