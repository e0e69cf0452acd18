package com.winemall.order.providers.stripe;

import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentCreateParams.AllowedPaymentMethodType;
import com.stripe.param.PaymentIntentCreateParams.CaptureMethod;
import com.stripe.param.PaymentIntentCreateParams.PaymentMethodOptions;
import com.stripe.param.PaymentIntentCreateParams.PaymentMethodOptions.Card;
import com.stripe.param.PaymentIntentCreateParams.PaymentMethodOptions.Klarna;
import com.stripe.param.PaymentIntentCreateParams.PaymentMethodOptions.Paypal;
import com.winemall.settings.payment.OnlineMethod;
import java.util.List;

/// The offered payment methods, as Stripe's API and its Payment Element need them.
record StripeMethods(List<OnlineMethod> offered) {

    List<String> types() {
        return offered.stream().map(it -> typeOf(it).getValue()).toList();
    }

    /// Returns whether a method protects the seller only if it gets the [Purchase]. Without one,
    /// Stripe is not told the customer's address.
    boolean needPurchase() {
        return offered.contains(OnlineMethod.PAYPAL) || offered.contains(OnlineMethod.KLARNA);
    }

    /// Klarna bills the customer from the capture, and so requires the goods to ship by then.
    StripeMethods withoutKlarna() {
        var others = offered.stream().filter(it -> it != OnlineMethod.KLARNA).toList();
        return new StripeMethods(others.isEmpty() ? List.of(OnlineMethod.CARD) : others);
    }

    /// Manual capture for the whole PaymentIntent would hide the methods that do not support it.
    CaptureMethod captureMethod() {
        return offered.stream().anyMatch(OnlineMethod::isImmediate)
                ? CaptureMethod.AUTOMATIC
                : CaptureMethod.MANUAL;
    }

    /// Every method that supports manual capture gets it, so that its money moves only after the
    /// stock is committed.
    void applyTo(PaymentIntentCreateParams.Builder intent) {
        intent.setCaptureMethod(captureMethod());
        offered.forEach(it -> intent.addAllowedPaymentMethodType(typeOf(it)));
        if (captureMethod() == CaptureMethod.AUTOMATIC
                && !offered.stream().allMatch(OnlineMethod::isImmediate)) {
            intent.setPaymentMethodOptions(manualCapture());
        }
    }

    private PaymentMethodOptions manualCapture() {
        var options = PaymentMethodOptions.builder();
        for (var method : offered) {
            switch (method) {
                case CARD ->
                        options.setCard(
                                Card.builder().setCaptureMethod(Card.CaptureMethod.MANUAL).build());
                case PAYPAL ->
                        options.setPaypal(
                                Paypal.builder()
                                        .setCaptureMethod(Paypal.CaptureMethod.MANUAL)
                                        .build());
                case KLARNA ->
                        options.setKlarna(
                                Klarna.builder()
                                        .setCaptureMethod(Klarna.CaptureMethod.MANUAL)
                                        .build());
                case IDEAL, BANCONTACT, EPS, TWINT -> {}
            }
        }
        return options.build();
    }

    private static AllowedPaymentMethodType typeOf(OnlineMethod method) {
        return switch (method) {
            case CARD -> AllowedPaymentMethodType.CARD;
            case PAYPAL -> AllowedPaymentMethodType.PAYPAL;
            case KLARNA -> AllowedPaymentMethodType.KLARNA;
            case IDEAL -> AllowedPaymentMethodType.IDEAL;
            case BANCONTACT -> AllowedPaymentMethodType.BANCONTACT;
            case EPS -> AllowedPaymentMethodType.EPS;
            case TWINT -> AllowedPaymentMethodType.TWINT;
        };
    }
}
