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

    /// The [bad ports](https://fetch.spec.whatwg.org/#port-blocking) of the Fetch standard.
    private static final Set<Integer> BLOCKED =
            Set.of(
                    1, 7, 9, 11, 13, 15, 17, 19, 20, 21, 22, 23, 25, 37, 42, 43, 53, 69, 77, 79, 87,
                    95, 101, 102, 103, 104, 109, 110, 111, 113, 115, 117, 119, 123, 135, 137, 139,
                    143, 161, 179, 389, 427, 465, 512, 513, 514, 515, 526, 530, 531, 532, 540, 548,
                    554, 556, 563, 587, 601, 636, 989, 990, 993, 995, 1719, 1720, 1723, 2049, 3659,
                    4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697,
                    10080);

    public Ports {
        replaced = Map.copyOf(replaced);
    }

    public static Ports movedBy(int offset) {
        return new Ports(Port.GATEWAY.standard(1) + offset, offset, Map.of());
    }

    /// Returns whether browsers and Node.js refuse to connect to a port.
    public static boolean isBlocked(int port) {
        return BLOCKED.contains(port);
    }

    /// Returns the ports that the options have asked for.
    public Ports requested() {
        return new Ports(gateway, offset, Map.of());
    }

    /// Returns the requested ports, with a free one in place of each that is taken or blocked.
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
                        || isBlocked(number)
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
