package com.winemall.local.components;

import static java.util.stream.Collectors.toMap;

import com.winemall.local.country.Country;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/// The file that tells the services a mall's ports and country. Unlike an argument, it does not
/// override the variables that they inherit.
final class ServiceDefaults {

    private ServiceDefaults() {}

    /// Writes the file, and returns its path relative to the services' working directory.
    static Path write(MallHome home, Settings settings) {
        var properties = new Properties();
        properties.putAll(addresses(settings.ports()));
        // The services know the standard ports, and a file of the user may name other servers.
        properties.entrySet().removeAll(addresses(Ports.STANDARD).entrySet());
        properties.putAll(new Country(settings.country()).settings());
        var file = home.running().resolve("services.properties");
        MallHome.replace(file, out -> properties.store(out, null));
        return home.directory().relativize(file);
    }

    private static Map<String, String> addresses(Ports ports) {
        Map<String, Object> addresses = new HashMap<>();
        addresses.put("winemall.postgres.address", ports.hostAndPort(Port.POSTGRES));
        addresses.put("winemall.kafka.servers", ports.hostAndPort(Port.KAFKA));
        addresses.put("spring.data.redis.port", ports.of(Port.REDIS));
        addresses.put("winemall.metrics.port", ports.of(Port.GATEWAY_METRICS));
        addresses.put("winemall.email.ses.endpoint", ports.address(Port.MAILBOX));
        addresses.put("winemall.email.feedback.endpoint", ports.address(Port.MAILBOX));
        addresses.put("winemall.replenishment.supplier.url", ports.address(Port.SUPPLIER));
        addresses.put("winemall.payments.provider.url", ports.address(Port.PAYMENTS));
        addresses.put("winemall.beacon.relays", ports.address(Port.BEACON));
        for (var service : MallService.values()) {
            if (service != MallService.GATEWAY) {
                addresses.put(
                        "winemall.services." + service.id + ".address",
                        ports.address(service.port));
            }
        }
        return addresses.entrySet().stream()
                .collect(toMap(Map.Entry::getKey, it -> it.getValue().toString()));
    }
}
