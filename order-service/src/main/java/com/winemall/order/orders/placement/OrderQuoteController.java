package com.winemall.order.orders.placement;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.shop.PricingClient;
import com.winemall.starter.clients.api.coupon.PromoCodeLookupApi.PromoCodeOutcome;
import com.winemall.starter.clients.api.product.PriceLookupApi.PriceLookup;
import com.winemall.starter.clients.api.product.PriceLookupApi.PricedBasket;
import com.winemall.starter.involvement.NoStaffInvolvement;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Quotes the orders that staff place. It takes the saga's steps as lookups, and changes nothing.
@Tag(name = "CustomerOrder")
@RestController
class OrderQuoteController {

    private final StaffOrderFactory staffOrders;
    private final OrderRepository orders;
    private final PricingClient pricing;
    private final Supplier<OrderSettings> settings;
    private final Clock clock;

    OrderQuoteController(
            StaffOrderFactory staffOrders,
            OrderRepository orders,
            PricingClient pricing,
            Supplier<OrderSettings> settings,
            Clock clock) {
        this.staffOrders = staffOrders;
        this.orders = orders;
        this.pricing = pricing;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param id the customer ID
    @Operation(
            summary = "Quote an order for a customer",
            description =
                    """
                    Takes the body of `POST /api/customers/{id}/orders`, and returns what that order
                    would cost with the customer's discounts. It checks no stock and reserves
                    nothing. With `BACKORDER`, it quotes a backorder, which gets no automatic
                    discounts.
                    """)
    @RolesAllowed("SUPPORT")
    @SafeToRepeat
    @NoStaffDecision
    @NoStaffInvolvement
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 OWN_ORDER",
        "404 CUSTOMER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE",
        "409 WINE_REQUIRED"
    })
    @PostMapping("/api/customers/{id}/order-quotes")
    OrderQuote quoteOrder(
            Caller staff,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewOrder body) {
        var customer = staffOrders.findCustomer(new CustomerId(id), request, body);
        var order = staffOrders.buildOrder(staff, customer, body);
        var current = settings.get();
        var rate = current.conditions(order.fulfilment(), clock.instant()).delivery();
        boolean isCharged = current.fulfilment().chargesDelivery(order.fulfilment());
        return quote(order, (bottles, subtotal) -> isCharged ? rate.costOf(bottles, subtotal) : 0);
    }

    /// @param id the ID of a paid order, or of any order in its box
    @Operation(
            summary = "Quote wines to add to a paid order",
            description =
                    """
                    Takes the body of `POST /api/orders/{id}/additions`, and otherwise works like
                    `POST /api/customers/{id}/order-quotes`. `deliveryCost` is what the wines add to
                    the delivery of the box.
                    """)
    @RolesAllowed("SUPPORT")
    @SafeToRepeat
    @NoStaffDecision
    @NoStaffInvolvement
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 OWN_ORDER",
        "404 CUSTOMER_NOT_FOUND",
        "404 ORDER_NOT_FOUND",
        "409 WINE_REQUIRED"
    })
    @PostMapping("/api/orders/{id}/addition-quotes")
    OrderQuote quoteAddition(
            Caller staff,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewOrder body) {
        body.requireNoFulfilment();
        var paid = orders.find(new OrderId(id)).orElseThrow(() -> OrderProblem.notFound(id));
        var customer = staffOrders.findCustomer(paid.customerId(), request, body);
        var boxId = paid.handover().boxId();
        var box = boxId == null ? List.of(paid) : orders.inBoxes(Set.of(boxId));
        return quote(
                staffOrders.buildOrder(staff, customer, body),
                (bottles, subtotal) -> AmountOwed.addedDelivery(box, bottles, subtotal));
    }

    private OrderQuote quote(Order order, ToLongBiFunction<Bottles, Long> deliveryCost) {
        var basket = pricesOf(order);
        long subtotal = basket.lines().stream().mapToLong(PricedLine::amount).sum();
        var savings = basket.terms().savingsOn(basket.lines());
        long wines = subtotal - PriceTerms.sumOf(savings);
        long delivery =
                deliveryCost.applyAsLong(
                        Bottles.sum(basket.lines(), PricedLine::bottles), subtotal);
        var code = promoCodeOf(order, basket, subtotal);
        long discount =
                code == null || code.problem() != null
                        ? 0
                        : PromoCodeTerms.withSmallRemainder(
                                code.discount(),
                                wines,
                                delivery,
                                settings.get().payments().chargeMin());
        return new OrderQuote(
                subtotal,
                PriceTerms.sumByName(savings),
                discount,
                code == null ? null : code.problem(),
                delivery,
                wines - discount + delivery);
    }

    private PricedBasket pricesOf(Order order) {
        var basket =
                pricing.prices(
                        new PriceLookup(
                                order.lines().stream().map(LineItem::toOrderLine).toList(),
                                Objects.requireNonNull(order.checkout().priceRequest()),
                                order.terms().whenOutOfStock() == WhenOutOfStock.BACKORDER));
        if (basket.lines().size()
                < order.lines().stream().map(LineItem::productId).distinct().count()) {
            throw ProblemException.invalid("lines", "must have only IDs of existing wines");
        }
        return basket;
    }

    private @Nullable PromoCodeOutcome promoCodeOf(
            Order order, PricedBasket basket, long subtotal) {
        var code = order.checkout().promoCode();
        return code == null
                ? null
                : pricing.dryRun(
                        new RedeemCoupon(
                                new CommandId(order.id() + ":quote"),
                                order.id(),
                                order.customerId(),
                                order.checkout().mailboxHash(),
                                code,
                                subtotal,
                                DiscountableLine.allOf(basket.lines(), basket.terms())));
    }
}
