package com.winemall.local.command;

import com.winemall.local.components.Component;
import com.winemall.local.components.Settings;
import java.io.PrintWriter;
import java.time.Duration;

/// Restarts a service with the settings that a demo needs, and with the previous ones when this is
/// closed or the command is interrupted.
///
/// The demo's settings are stored as the mall's meanwhile, so that `./mall up` notices them after a
/// crash.
final class DemoSettings implements AutoCloseable {

    /// This payment window is long enough for all customers to pay on a slow machine.
    private static final Duration SHORT = Duration.ofSeconds(45);

    private static final Duration SHORT_MIN = Duration.ofSeconds(15);
    private static final Duration SHORT_MAX = Duration.ofMinutes(1);

    private final Context original;
    private final Context changed;
    private final String service;
    private final PrintWriter out;
    private boolean isApplied;

    private DemoSettings(Context original, Settings settings, String service, PrintWriter out) {
        this.original = original;
        this.changed = original.with(settings);
        this.service = service;
        this.out = out;
    }

    /// Keeps the payment window if it is already short. Returns when order-service is ready.
    static DemoSettings withShortWindow(Context context, PrintWriter out) {
        var current = context.settings().paymentWindow();
        boolean isShort = current.compareTo(SHORT_MIN) >= 0 && current.compareTo(SHORT_MAX) <= 0;
        return withWindow(context, isShort ? current : SHORT, out);
    }

    /// Returns when order-service runs with this payment window.
    static DemoSettings withWindow(Context context, Duration window, PrintWriter out) {
        return new DemoSettings(
                        context, context.settings().withPaymentWindow(window), "order-service", out)
                .apply("a payment window of %d s".formatted(window.toSeconds()));
    }

    /// Returns when the gateway runs with the limits of a real shop.
    static DemoSettings withProductionLimits(Context context, PrintWriter out) {
        return new DemoSettings(context, context.settings().withProductionLimits(), "gateway", out)
                .apply("production limits");
    }

    Duration paymentWindow() {
        return changed.settings().paymentWindow();
    }

    /// Returns when the service is ready with its previous settings.
    @Override
    public void close() {
        if (restore()) {
            new ComponentStarter(original.home(), out)
                    .start(original.components().instances(service));
        }
    }

    private synchronized DemoSettings apply(String change) {
        if (!changed.settings().equals(original.settings())) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::restore, "restore-settings"));
            isApplied = true;
            out.printf("restarting %s with %s%n", service, change);
            out.flush();
            changed.settings().save(changed.home());
            new ComponentStarter(changed.home(), out)
                    .restart(changed.components().instances(service));
        }
        return this;
    }

    /// Does not wait until the service is ready, so that Ctrl-C ends the command quickly.
    ///
    /// @return whether the demo's settings were still in force
    private synchronized boolean restore() {
        if (!isApplied) {
            return false;
        }
        isApplied = false;
        out.printf("restarting %s with its previous settings%n", service);
        out.flush();
        original.settings().save(original.home());
        original.components().instances(service).parallelStream().forEach(Component::restart);
        return true;
    }
}
