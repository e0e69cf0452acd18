package com.winemall.settings;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/// The single access point for the merchant's settings. Each service and the gateway have this
/// bean.
///
/// Read the settings once for a request or a batch, and do not keep them in a field: they change at
/// runtime. During startup, constructors still get the [InitialSettings].
@FunctionalInterface
public interface CurrentSettings {

    /// Returns the newest version that this instance knows, from memory.
    ShopSettings get();

    /// Memoises an expensive value, and rebuilds it only after the settings change.
    default <T> Supplier<T> derive(Function<ShopSettings, T> build) {
        record Built<V>(ShopSettings from, V value) {}
        var last = new AtomicReference<Built<T>>();
        return () -> {
            var settings = get();
            var built = last.get();
            if (built == null || !built.from().equals(settings)) {
                built = new Built<>(settings, build.apply(settings));
                last.set(built);
            }
            return built.value();
        };
    }
}
