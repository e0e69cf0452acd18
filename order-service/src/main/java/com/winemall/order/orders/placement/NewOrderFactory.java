package com.winemall.order.orders.placement;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.shop.TermsVersionResolver;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.messaging.MessageTracing;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Turns the body of a request into an order, for a customer or for staff.
@Component
class NewOrderFactory {

    private final TermsVersionResolver termsVersions;
    private final MessageTracing tracing;
    private final Supplier<OrderSettings> settings;
    private final IdGenerator ids;
    private final Clock clock;
    private final PackSizeRepository packSizes;

    NewOrderFactory(
            TermsVersionResolver termsVersions,
            MessageTracing tracing,
            Supplier<OrderSettings> settings,
            IdGenerator ids,
            Clock clock,
            PackSizeRepository packSizes) {
        this.termsVersions = termsVersions;
        this.tracing = tracing;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
        this.packSizes = packSizes;
    }

    /// @param mailboxHash the keyed hash of the customer's mailbox; null if it is unconfirmed
    /// @param placedBy the staff member, or null if the customer places the order
    /// @throws ProblemException if the order has only goods, or the shop does not offer its
    ///   fulfilment, or has no such terms
    Order buildOrder(
            NewOrder body,
            CustomerId customer,
            @Nullable String mailboxHash,
            Collection<CustomerGroupId> groups,
            Order.@Nullable Staff placedBy) {
        // Delivery is priced by bottles, so goods alone would ship free.
        if (body.lines().stream().allMatch(it -> packSizes.isGoods(it.item().productId()))) {
            throw new ProblemException(
                    OrderProblem.WINE_REQUIRED, "Goods are sold only with wine. Add a wine");
        }
        // The customer of an order by staff accepts the terms when paying.
        var terms = placedBy == null ? termsVersions.resolve(body.termsVersion()) : null;
        var promoCode = body.promoCode() == null ? null : new PromoCode(body.promoCode());
        var current = settings.get();
        var fulfilment = body.fulfilment();
        return Order.placed(
                new OrderId(ids.next()),
                customer,
                body.lines().stream().map(NewOrder.Line::item).toList(),
                Objects.requireNonNullElse(body.whenOutOfStock(), WhenOutOfStock.CANCEL),
                new Checkout(
                        promoCode,
                        promoCode == null ? null : mailboxHash,
                        terms,
                        body.confirmedAge(),
                        tracing.sampledTraceparent(),
                        placedBy,
                        giftMessageOf(body),
                        body.priceRequest(groups)),
                fulfilment == null
                        ? null
                        : fulfilment.resolve(
                                current.fulfilment(), current.law().country(), "fulfilment."),
                current.times(),
                clock.instant());
    }

    private static @Nullable String giftMessageOf(NewOrder body) {
        var text = body.giftMessage();
        return text == null || text.isBlank() ? null : text.strip();
    }
}
