package com.winemall.local.command;

import com.winemall.local.components.Component;
import com.winemall.local.components.Limits;
import com.winemall.local.components.Settings;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/// Restarts services with the settings that a demo or a benchmark needs, and with the previous ones
/// when this is closed or the command is interrupted.
///
/// These settings are stored as the mall's meanwhile, so that `./mall up` notices them after a
/// crash.
final class DemoSettings implements AutoCloseable {

    /// This payment window is long enough for all customers to pay on a slow machine.
    private static final Duration SHORT = Duration.ofSeconds(45);

    private static final Duration SHORT_MIN = Duration.ofSeconds(15);
    private static final Duration SHORT_MAX = Duration.ofMinutes(1);

    private final Context original;
    private final Context changed;
    private final PrintWriter out;
    private boolean isApplied;

    private DemoSettings(Context original, Settings settings, PrintWriter out) {
        this.original = original;
        this.changed = original.with(settings);
        this.out = out;
    }

    /// Like [#withWindow], but keeps the payment window if it is already short.
    static DemoSettings withShortWindow(Context context, PrintWriter out) {
        var current = context.settings().paymentWindow();
        boolean isShort = current.compareTo(SHORT_MIN) >= 0 && current.compareTo(SHORT_MAX) <= 0;
        return withWindow(context, isShort ? current : SHORT, out);
    }

    /// Returns when the mall runs with this payment window and wide limits.
    static DemoSettings withWindow(Context context, Duration window, PrintWriter out) {
        var settings = context.settings().withLimits(Limits.WIDE).withPaymentWindow(window);
        return new DemoSettings(context, settings, out)
                .apply("wide limits and a payment window of %d s".formatted(window.toSeconds()));
    }

    /// Returns when the mall runs with these limits.
    static DemoSettings withLimits(Context context, Limits limits, PrintWriter out) {
        return new DemoSettings(context, context.settings().withLimits(limits), out)
                .apply(limits + " limits");
    }

    /// Returns the changed mall. A process that is started through it keeps these settings.
    Context context() {
        return changed;
    }

    Duration paymentWindow() {
        return changed.settings().paymentWindow();
    }

    /// Returns when the services are ready with their previous settings.
    @Override
    public void close() {
        if (restore()) {
            new ComponentStarter(original.home(), out).start(affectedIn(original));
        }
    }

    private synchronized DemoSettings apply(String change) {
        if (!changed.settings().equals(original.settings())) {
            original.requireRunning();
            Runtime.getRuntime().addShutdownHook(new Thread(this::restore, "restore-settings"));
            isApplied = true;
            out.printf("restarting with %s%n", change);
            out.flush();
            changed.settings().save(changed.home());
            new ComponentStarter(changed.home(), out).restart(affectedIn(changed));
        }
        return this;
    }

    /// Does not wait until the services are ready, so that Ctrl-C ends the command quickly.
    ///
    /// @return whether the demo's settings were still in force
    private synchronized boolean restore() {
        if (!isApplied) {
            return false;
        }
        isApplied = false;
        out.println("restarting with the previous settings");
        out.flush();
        original.settings().save(original.home());
        affectedIn(original).parallelStream().forEach(Component::restart);
        return true;
    }

    /// Only order-service reads the payment window.
    private List<Component> affectedIn(Context context) {
        var services =
                changed.settings().limits() == original.settings().limits()
                        ? List.of("order-service")
                        : Limits.SERVICES;
        return services.stream()
                .flatMap(it -> context.components().instances(it).stream())
                .toList();
    }
}
