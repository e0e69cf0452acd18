package com.winemall.local.ports;

import com.winemall.embedded.FreePorts;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The ports of one mall. They are chosen when it starts, and stored with its settings.
///
/// @param gateway the port of the first gateway, which is the shop's address and is never replaced
/// @param offset the number that is added to each other standard port
/// @param replaced the ports that are used instead of taken ones, by [Port#label]
public record Ports(int gateway, int offset, Map<String, Integer> replaced) {

    public static final Ports STANDARD = movedBy(0);

    /// With more, Kafka's ports would exceed 65535.
    public static final int OFFSET_MAX = 46_000;

    public Ports {
        replaced = Map.copyOf(replaced);
    }

    public static Ports movedBy(int offset) {
        return new Ports(Port.GATEWAY.standard(1) + offset, offset, Map.of());
    }

    /// Returns the ports that the options have asked for.
    public Ports requested() {
        return new Ports(gateway, offset, Map.of());
    }

    /// Returns the requested ports, with a free one in place of each that is taken.
    ///
    /// The further instances of a service move with its first one. Their ports may belong to
    /// another mall that starts them later, and callers try all instances.
    public Ports replacingTaken(IntPredicate isFree) {
        var requested = requested();
        Set<Integer> assigned = new HashSet<>(Set.of(gateway));
        Map<String, Integer> replacements = new HashMap<>();
        for (var port : Port.values()) {
            for (int instance = port == Port.GATEWAY ? 2 : 1;
                    instance <= port.instances;
                    instance++) {
                int number = requested.of(port, instance);
                if (replacements.containsKey(port.label(1))
                        || !isFree.test(number)
                        || !assigned.add(number)) {
                    replacements.put(port.label(instance), nextFree(assigned));
                }
            }
        }
        return new Ports(gateway, offset, replacements);
    }

    private static int nextFree(Set<Integer> assigned) {
        return IntStream.generate(FreePorts::next).filter(assigned::add).findFirst().orElseThrow();
    }

    /// Returns the number of a port, which for a service is that of its first instance.
    public int of(Port port) {
        return of(port, 1);
    }

    public int of(Port port, int instance) {
        return port == Port.GATEWAY && instance == 1
                ? gateway
                : replaced.getOrDefault(port.label(instance), port.standard(instance) + offset);
    }

    public String hostAndPort(Port port) {
        return "127.0.0.1:" + of(port);
    }

    /// Returns the address for programs.
    public URI address(Port port) {
        return URI.create("http://" + hostAndPort(port));
    }

    /// Returns the address for browsers, which keep the console's login for `localhost`.
    public URI page(Port port) {
        return URI.create("http://localhost:" + of(port));
    }

    public String jdbcUrl(String database) {
        return "jdbc:postgresql://" + hostAndPort(Port.POSTGRES) + "/" + database;
    }
}
