package com.winemall.order.payments.web;

import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.web.AvailablePaymentMethods;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.settings.BankAccount;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.TransferInstructions;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.pictures.QrCode;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Tag(name = "OrderWays")
class OrderPaymentMethodsController {

    private final Orders orders;
    private final AvailablePaymentMethods offered;
    private final CurrentSettings settings;
    private final Supplier<OrderSettings> orderSettings;

    OrderPaymentMethodsController(
            Orders orders,
            AvailablePaymentMethods offered,
            CurrentSettings settings,
            Supplier<OrderSettings> orderSettings) {
        this.orders = orders;
        this.offered = offered;
        this.settings = settings;
        this.orderSettings = orderSettings;
    }

    @Operation(
            summary = "Get the stores and the payment methods for a new order",
            description =
                    """
                    A checkout shows these before an order or even an account exists. `stores` are
                    those that take orders. `ways` are the payment methods for an order outside a
                    sale, with the time to pay in each. A visitor gets those that the shop offers
                    to all customers, and a member also those of the member's groups.
                    """)
    @PermitAll
    @GetMapping("/api/checkout")
    CheckoutOptions checkoutOptions(@Nullable Caller caller) {
        var ways = offered.ofShop(caller == null ? Set.of() : caller.groups());
        return new CheckoutOptions(
                orderSettings.get().fulfilment().openStores(),
                ways.stream().map(this::withTime).toList());
    }

    @Operation(
            summary = "List the payment methods that the caller may use for an order",
            description =
                    """
                    These are the payment methods that the shop and the order's sale offer to its
                    customer, with the time to pay in each. Paying with any other method gets
                    `WAY_NOT_OFFERED` with `ways`.

                    `account` and `reference` are present if a transfer is offered or was chosen.
                    The customer quotes `reference` with the transfer. It is a creditor reference
                    (ISO 11649), or in won the order's number. While the order awaits a transfer of
                    euros to an IBAN, `qrCode` has a payment QR code (EPC) for the `amount` that is
                    left to pay. Its `image` is an SVG as a data URI. Ask again whenever the order
                    has changed.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/ways-to-pay")
    OrderPaymentMethods list(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        var ways = offered.of(order, caller.groups());
        var withTimes = ways.stream().map(this::withTime).toList();
        var chosen = order.offlinePayment();
        boolean isByTransfer = chosen != null && chosen.method() == PaymentMethod.TRANSFER;
        var shop = settings.get();
        var account = shop.paymentMethods().account();
        if (account == null || !(isByTransfer || ways.contains(PaymentMethod.TRANSFER))) {
            return new OrderPaymentMethods(withTimes, null, null, null);
        }
        var transfer = new TransferInstructions(account, shop.currency(), order.id());
        return new OrderPaymentMethods(
                withTimes,
                account,
                transfer.reference(),
                isByTransfer ? qrCode(transfer, order.offline().moneyMissing()) : null);
    }

    private static @Nullable PaymentQrCode qrCode(TransferInstructions transfer, long amount) {
        return transfer.epcText(amount)
                .map(text -> new PaymentQrCode(QrCode.of(text).dataUri(), amount))
                .orElse(null);
    }

    private OrderPaymentMethod withTime(PaymentMethod way) {
        return new OrderPaymentMethod(
                way,
                way == PaymentMethod.PROVIDER
                        ? null
                        : settings.get().paymentMethods().timeFor(way));
    }

    record CheckoutOptions(List<Store> stores, List<OrderPaymentMethod> ways) {}

    /// @param account present if a transfer is offered or was chosen, like `reference`
    @Schema(name = "OrderWays")
    record OrderPaymentMethods(
            List<OrderPaymentMethod> ways,
            @Nullable BankAccount account,
            @Nullable String reference,
            @Nullable PaymentQrCode qrCode) {}

    /// @param image an SVG as a data URI
    /// @param amount that the code asks for, in minor units
    record PaymentQrCode(String image, long amount) {}

    /// @param within the time to pay in this way; absent if the order's deadline stays
    @Schema(name = "OrderWay")
    record OrderPaymentMethod(PaymentMethod way, @Nullable Duration within) {}
}
