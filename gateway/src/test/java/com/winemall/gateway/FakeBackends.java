package com.winemall.gateway;

import com.winemall.embedded.FreePorts;
import com.winemall.test.Backends;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// The servers behind the gateway, for all tests of this JVM: fake services, and a Redis whose
/// connection can be cut.
final class FakeBackends {

    static final FakeService USERS = new FakeService("user-service");
    static final FakeService PRODUCTS = new FakeService("product-service");
    static final FakeService ORDERS = new FakeService("order-service");
    static final FakeService COUPONS = new FakeService("coupon-service");
    static final FakeService ORCHESTRATOR = new FakeService("order-orchestrator");
    static final FakeService NOTIFICATIONS = new FakeService("notification-service");
    static final NetworkFault REDIS =
            new NetworkFault(FreePorts.next(), Backends.get().redisPort());

    private static final Path INSTANCES = fileToBe();

    private FakeBackends() {}

    /// Writes these instances of the service into the list.
    static void instances(FakeService service, FakeService... instances) {
        var addresses =
                Stream.of(instances)
                        .map(instance -> instance.address().toString())
                        .collect(Collectors.joining(","));
        instances(service.name() + "=" + addresses);
    }

    /// Replaces the instance list atomically, because the gateway may read it at any time.
    static void instances(String text) {
        try {
            var written = Files.writeString(fileToBe(), text);
            Files.move(written, INSTANCES, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path fileToBe() {
        try {
            var file = Files.createTempFile("instances", ".properties");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Configures the gateway to use these servers.
    static final class Initializer
            implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            TestPropertyValues.of(
                            at(USERS),
                            at(PRODUCTS),
                            at(ORDERS),
                            at(COUPONS),
                            at(ORCHESTRATOR),
                            at(NOTIFICATIONS),
                            "winemall.instances.file=" + INSTANCES,
                            "spring.data.redis.port=" + REDIS.port())
                    .applyTo(context);
        }

        private static String at(FakeService service) {
            return "winemall.services." + service.name() + ".address=" + service.address();
        }
    }
}
