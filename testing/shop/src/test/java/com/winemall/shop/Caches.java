package com.winemall.shop;

import static com.winemall.shop.Shop.eventually;

import com.github.benmanes.caffeine.cache.Cache;
import com.winemall.gateway.cache.MicroCache;
import com.winemall.settings.CurrentSettings;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.test.util.ReflectionTestUtils;

/// The copies of settings and responses that the services keep in memory. They expire after seconds
/// of real time, so a test would have to wait for them, or would see the shop of the test before.
public final class Caches {

    private final List<ApplicationContext> services;
    private final ApplicationContext gateway;

    Caches(List<ApplicationContext> services) {
        this.services = services;
        this.gateway =
                services.stream()
                        .filter(it -> it.getBeanNamesForType(MicroCache.class).length > 0)
                        .findFirst()
                        .orElseThrow();
    }

    public ApplicationContext gateway() {
        return gateway;
    }

    /// Makes the gateway read the settings now, and drop the responses and documents that it shares
    /// between visitors.
    public void refreshGateway() {
        var settings = (Lifecycle) gateway.getBean(CurrentSettings.class);
        settings.stop();
        settings.start();
        invalidate(gateway.getBean(MicroCache.class), "responses", "recent");
        invalidate(gateway.getBean("htmlDocumentRenderer"), "rendered");
    }

    /// Waits until all services use the settings that were saved last.
    public void awaitSettings() {
        refreshGateway();
        long saved = settingsVersionOf(gateway);
        eventually().until(() -> services.stream().allMatch(it -> settingsVersionOf(it) >= saved));
    }

    private static long settingsVersionOf(ApplicationContext service) {
        return service.getBean(CurrentSettings.class).get().version();
    }

    private static void invalidate(Object bean, String... caches) {
        for (var cache : caches) {
            ((Cache<?, ?>) ReflectionTestUtils.getField(bean, cache)).invalidateAll();
        }
    }
}
