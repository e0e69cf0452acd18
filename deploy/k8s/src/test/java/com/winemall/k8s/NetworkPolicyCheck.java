package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The network policies allow exactly the connections between pods that exist, on both ends. The
/// connections are derived from the addresses in a workload's variables and from the settings that
/// its code uses.
final class NetworkPolicyCheck implements Check {

    /// A host name and a port, in addresses and arguments.
    private static final Pattern ADDRESS =
            Pattern.compile("(?<![\\w.:-])([a-z][a-z0-9-]*):(\\d{4,5})(?!\\d)");

    private final Shop shop;

    NetworkPolicyCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        Set<String> violations = new TreeSet<>();

        var workloads = manifests.allWorkloads().toList();
        var expected = expected(manifests, violations);
        for (var from : workloads) {
            for (var to : workloads) {
                for (int port : ports(to)) {
                    if (from.operated() && from.resource().equals(to.resource())) {
                        continue;
                    }
                    var call = new Call(from.toString(), to.toString(), port);
                    evaluate(
                            call,
                            expected.contains(call),
                            maySend(manifests, from, to, port),
                            mayReceive(manifests, from, to, port),
                            violations);
                }
            }
        }
        manifests.workloads().forEach(workload -> denied(manifests, workload, violations));
        return List.copyOf(violations);
    }

    private static void evaluate(
            Call call,
            boolean isCalled,
            boolean maySend,
            boolean mayReceive,
            Set<String> violations) {
        if (isCalled && !maySend) {
            violations.add(call + ", and no egress policy allows it");
        }
        if (isCalled && !mayReceive) {
            violations.add(call + ", and no ingress policy allows it");
        }
        if (!isCalled && maySend) {
            violations.add(call.unused("send to"));
        }
        if (!isCalled && mayReceive) {
            violations.add(call.unused("be admitted by"));
        }
    }

    private Set<Call> expected(Manifests manifests, Set<String> violations) {
        Set<Call> expected = new HashSet<>();
        manifests
                .workloads()
                .forEach(from ->
                        addresses(from)
                                .forEach((host, ports) ->
                                        ports.forEach(port -> {
                                            var to = manifests.behind(host).toList();
                                            if (to.isEmpty()) {
                                                violations.add(
                                                        "%s calls %s, which is unknown"
                                                                .formatted(from, host));
                                            }
                                            to.forEach(it ->
                                                    expected.add(
                                                            new Call(
                                                                    from.toString(),
                                                                    it.toString(),
                                                                    listening(
                                                                            manifests, host, port,
                                                                            it))));
                                        })));
        return expected;
    }

    /// The pod's port for a Service's port.
    private static int listening(Manifests manifests, String host, int port, Workload to) {
        return manifests.find("Service", host).stream()
                .flatMap(service -> service.elements("/spec/ports"))
                .filter(it -> it.path("port").asInt() == port)
                .flatMapToInt(it -> to.port(it.path("targetPort")).stream())
                .findFirst()
                .orElse(port);
    }

    private Map<String, Set<Integer>> addresses(Workload from) {
        Map<String, Set<Integer>> addresses = new TreeMap<>();
        shop.addresses(from).forEach(text -> find(text, addresses));
        Stream.of("command", "args")
                .flatMap(it -> from.container().path(it).valueStream())
                .forEach(word -> find(word.asText(), addresses));
        return addresses;
    }

    private static void find(String text, Map<String, Set<Integer>> addresses) {
        ADDRESS.matcher(text)
                .results()
                .forEach(it -> add(addresses, it.group(1), Integer.parseInt(it.group(2))));
    }

    private static void add(Map<String, Set<Integer>> addresses, String host, int port) {
        addresses.computeIfAbsent(host, _ -> new TreeSet<>()).add(port);
    }

    private static List<Integer> ports(Workload to) {
        if (!to.operated()) {
            return to.ports().map(port -> port.path("containerPort").asInt()).toList();
        }
        var listeners = to.resource().elements("/spec/kafka/listeners").toList();
        return listeners.isEmpty()
                ? List.of(5432)
                : listeners.stream().map(it -> it.path("port").asInt()).toList();
    }

    private static boolean maySend(Manifests manifests, Workload from, Workload to, int port) {
        return manifests
                .rules(from, "Egress")
                .anyMatch(rule -> allows(rule.path("to"), rule.path("ports"), to, port));
    }

    /// Strimzi creates a policy from the peers of a listener.
    private boolean mayReceive(Manifests manifests, Workload from, Workload to, int port) {
        var listeners =
                to.resource()
                        .elements("/spec/kafka/listeners")
                        .filter(it -> it.path("port").asInt() == port);
        return manifests
                        .rules(to, "Ingress")
                        .filter(rule -> !isPublic(rule, to, port))
                        .anyMatch(rule -> allows(rule.path("from"), rule.path("ports"), from, port))
                || listeners.anyMatch(it -> isAmong(it.path("networkPolicyPeers"), from));
    }

    /// Unless the values name a proxy, any address may connect to the gateway's public port.
    private boolean isPublic(JsonNode rule, Workload to, int port) {
        return to.module().equals("gateway")
                && port == shop.service("gateway").port()
                && !rule.has("from");
    }

    private static boolean allows(JsonNode peers, JsonNode ports, Workload peer, int port) {
        return isAmong(peers, peer)
                && (ports.isMissingNode()
                        || ports.valueStream().anyMatch(it -> it.path("port").asInt() == port));
    }

    /// Without peers the policy allows all.
    private static boolean isAmong(JsonNode peers, Workload peer) {
        return peers.isEmpty()
                || peers.valueStream()
                        .filter(it -> it.has("podSelector") && !it.has("namespaceSelector"))
                        .anyMatch(it -> Labels.select(it.path("podSelector"), peer.labels()));
    }

    private static void denied(Manifests manifests, Workload workload, Set<String> violations) {
        Stream.of("Ingress", "Egress")
                .filter(type -> manifests.policies(workload, type).findAny().isEmpty())
                .forEach(type ->
                        violations.add(
                                "%s: no policy restricts its %s"
                                        .formatted(workload, type.toLowerCase(Locale.ROOT))));
    }

    private record Call(String from, String to, int port) {

        String unused(String verb) {
            return "%s may %s %s on %d, and does not call it".formatted(from, verb, to, port);
        }

        @Override
        public String toString() {
            return "%s calls %s on %d".formatted(from, to, port);
        }
    }
}
