package com.winemall.order;

import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.TrialMode;
import java.util.function.Supplier;

/// Lets a test turn the running service into a trial, which would otherwise take another start.
public final class TrialSwitch implements Supplier<PaymentMode> {

    private final Supplier<PaymentMode> live;
    private final Supplier<PaymentMode> trial;
    private volatile boolean isTrial;

    TrialSwitch(CurrentSettings settings) {
        var application = new OrderApplication();
        live = application.paymentMode(settings, new TrialMode(false));
        trial = application.paymentMode(settings, new TrialMode(true));
    }

    /// The rules of orders see the change with the next version of the shop's settings.
    public void set(boolean on) {
        isTrial = on;
    }

    @Override
    public PaymentMode get() {
        return (isTrial ? trial : live).get();
    }
}
