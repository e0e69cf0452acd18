package com.winemall.order.fulfilment.address;

import com.winemall.contracts.Bottles;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.NewFulfilment;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Quotes the delivery cost for a destination, so that the frontend need not know the tariff.
@Tag(name = "Address")
@RestController
class DeliveryQuoteController {

    private final OrderRepository orders;
    private final Supplier<OrderSettings> settings;
    private final Clock clock;

    DeliveryQuoteController(OrderRepository orders, Supplier<OrderSettings> settings, Clock clock) {
        this.orders = orders;
        this.settings = settings;
        this.clock = clock;
    }

    /// Uses POST to keep the postal code out of proxy logs.
    @Operation(
            summary = "Create a delivery quote",
            description =
                    """
                    Send either a basket's `bottles` and `subtotal`, or the `orderId` of one of the
                    caller's unpaid orders, which requires authentication. Fails with
                    `FULFILMENT_NOT_POSSIBLE` if the shop does not offer delivery.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 UNAUTHENTICATED",
        "404 ORDER_NOT_FOUND",
        "409 COUNTRY_NOT_SERVED",
        "409 FULFILMENT_NOT_POSSIBLE"
    })
    @SafeToRepeat
    @PostMapping("/api/addresses/quotes")
    DeliveryQuote quote(@Nullable Caller caller, @Valid @RequestBody DeliveryQuery body) {
        var terms = termsAt(body);
        var id = body.orderId();
        if (id != null) {
            if (caller == null) {
                throw new ProblemException(
                        CommonProblem.UNAUTHENTICATED, "Log in to get a quote for an order");
            }
            return terms.quote(OrderAccess.asCustomer(orders, caller, id));
        }
        if (body.bottles() == null || body.subtotal() == null) {
            throw ProblemException.invalid(
                    "orderId", "must be given unless bottles and subtotal are");
        }
        return terms.quote(new Bottles(body.bottles()), body.subtotal());
    }

    private DeliveryTerms termsAt(DeliveryQuery query) {
        var current = settings.get();
        if (!current.fulfilment().delivery()) {
            throw NewFulfilment.notOffered(Fulfilment.Type.DELIVERY);
        }
        return DeliveryTerms.at(
                        current,
                        query.countryIn(current),
                        query.postalCodeOrEmpty(),
                        clock.instant())
                .orElseThrow(NewFulfilment::countryNotServed);
    }

    /// A request for a delivery quote.
    ///
    /// @param country the destination's ISO 3166-1 alpha-2 code; defaults to the shop's country
    /// @param postalCode the postal code
    /// @param bottles the number of bottles in the basket, counting each case by its pack size
    /// @param subtotal the basket subtotal before any coupon, in minor units of the shop's currency
    /// @param orderId the ID of one of the caller's unpaid orders, to quote instead of a basket
    record DeliveryQuery(
            @Nullable @Size(max = 2) String country,
            @Nullable @Size(max = 20) String postalCode,
            @Nullable @Min(0) @Max(1_000_000) Integer bottles,
            @Nullable @Min(0) Long subtotal,
            @Nullable UUID orderId) {

        private String countryIn(OrderSettings shop) {
            return Objects.requireNonNullElse(country, shop.law().country());
        }

        private String postalCodeOrEmpty() {
            return Objects.requireNonNullElse(postalCode, "");
        }
    }
}
