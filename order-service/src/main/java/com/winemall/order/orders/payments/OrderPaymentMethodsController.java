package com.winemall.order.orders.payments;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.TransferInstructions;
import com.winemall.settings.payment.BankAccount;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.pictures.QrCode;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Tag(name = "OrderPaymentMethods")
class OrderPaymentMethodsController {

    private final OrderRepository orders;
    private final PaymentMethodPolicy paymentMethodPolicy;
    private final CurrentSettings settings;
    private final Supplier<OrderSettings> orderSettings;

    OrderPaymentMethodsController(
            OrderRepository orders,
            PaymentMethodPolicy paymentMethodPolicy,
            CurrentSettings settings,
            Supplier<OrderSettings> orderSettings) {
        this.orders = orders;
        this.paymentMethodPolicy = paymentMethodPolicy;
        this.settings = settings;
        this.orderSettings = orderSettings;
    }

    @Operation(
            summary = "Retrieve checkout options",
            description =
                    """
                    Returns the pick-up stores, and the payment methods and payment windows for
                    catalogue orders. No order or account is required. Anonymous callers get the
                    methods offered to all customers; logged-in customers also get those offered to
                    their groups.
                    """)
    @PermitAll
    @GetMapping("/api/checkout")
    CheckoutOptions checkoutOptions(@Nullable Caller caller) {
        var methods = paymentMethodPolicy.ofShop(caller == null ? Set.of() : caller.groups());
        return new CheckoutOptions(
                orderSettings.get().fulfilment().openStores(),
                paymentMethodPolicy.withWindows(methods));
    }

    /// @param id the order ID
    @Operation(
            summary = "List an order's payment methods",
            description =
                    """
                    Returns the methods that the shop and the order's sale offer to the customer,
                    with their payment windows. Using any other method fails with `PAYMENT_METHOD_NOT_OFFERED`
                    and the allowed `methods`.

                    If bank transfer is offered or selected, the response includes the `account` and
                    the `reference` to quote: an ISO 11649 creditor reference, or the order number
                    for payments in won. While the order awaits a euro transfer to an IBAN, `qrCode`
                    is an EPC QR code for the outstanding balance. Fetch it again whenever the order
                    changes. An account outside the EEA has one only with its BIC. These fields are
                    absent while the account is suspended after a data loss.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/payment-methods")
    OrderPaymentMethods list(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        var methods = paymentMethodPolicy.of(order, caller.groups());
        var withWindows = paymentMethodPolicy.withWindows(methods);
        var chosen = order.offlinePayment();
        boolean isByTransfer = chosen != null && chosen.method() == PaymentMethod.TRANSFER;
        var shop = settings.get();
        var account = shop.paymentMethods().payableAccount();
        if (account == null || !(isByTransfer || methods.contains(PaymentMethod.TRANSFER))) {
            return OrderPaymentMethods.withoutTransfer(withWindows);
        }
        var transfer = new TransferInstructions(account, shop.currency(), order.id());
        return new OrderPaymentMethods(
                withWindows,
                account,
                transfer.reference(),
                isByTransfer ? qrCode(transfer, order.offline().moneyMissing()) : null);
    }

    private static @Nullable PaymentQrCode qrCode(TransferInstructions transfer, long amount) {
        return transfer.epcText(amount)
                .map(text -> new PaymentQrCode(QrCode.of(text).dataUri(), amount))
                .orElse(null);
    }

    /// The checkout options for a new order.
    ///
    /// @param stores the stores that accept pick-up orders
    /// @param methods the payment methods available to the caller
    record CheckoutOptions(List<Store> stores, List<OrderPaymentMethod> methods) {}

    /// An order's payment methods and bank transfer instructions.
    ///
    /// @param methods the available payment methods
    /// @param account the shop's bank account; present if bank transfer is offered or selected
    /// @param reference the payment reference to quote; present if bank transfer is offered or
    ///   selected
    /// @param qrCode the payment QR code; present while the order awaits a euro transfer to an IBAN
    record OrderPaymentMethods(
            List<OrderPaymentMethod> methods,
            @Nullable BankAccount account,
            @Nullable String reference,
            @Nullable PaymentQrCode qrCode) {

        static OrderPaymentMethods withoutTransfer(List<OrderPaymentMethod> methods) {
            return new OrderPaymentMethods(methods, null, null, null);
        }
    }

    /// An EPC QR code for a bank transfer.
    ///
    /// @param image the SVG image, as a data URI
    /// @param amount the encoded amount, in minor units of the shop's currency
    record PaymentQrCode(String image, long amount) {}
}
