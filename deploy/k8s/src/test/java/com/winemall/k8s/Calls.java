package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The network policies allow exactly the connections that exist, on both ends. The connections are
/// derived from the addresses in a workload's variables and from the settings that its code uses.
final class Calls implements Check {

    /// A host name and a port, in addresses and arguments.
    private static final Pattern ADDRESS =
            Pattern.compile("(?<![\\w.:-])([a-z][a-z0-9-]*)[: ](\\d{4,5})(?!\\d)");

    private static final Pattern OUTSIDE = Pattern.compile("https://.*");

    /// A name with a namespace, such as `collector.monitoring`.
    private static final Pattern OTHER_NAMESPACE =
            Pattern.compile("http://[a-z0-9-]+\\.[a-z0-9-]+:\\d+/.*");

    private static final String NEIGHBOUR = "WINEMALL_SERVICES_";

    private final Shop shop;

    Calls(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> complaints(Manifests manifests) {
        Set<String> complaints = new TreeSet<>();
        var policies = manifests.all("NetworkPolicy").toList();
        var workloads = manifests.allWorkloads().toList();
        var wanted = wanted(manifests, complaints);
        for (var from : workloads) {
            for (var to : workloads) {
                for (int port : ports(to)) {
                    if (from.operated() && from.resource().equals(to.resource())) {
                        continue;
                    }
                    var call = new Call(from.toString(), to.toString(), port);
                    judge(
                            call,
                            wanted.contains(call),
                            maySend(policies, from, to, port),
                            mayHear(policies, from, to, port),
                            complaints);
                }
            }
        }
        manifests
                .workloads()
                .forEach(workload -> {
                    denied(policies, workload, complaints);
                    outward(
                            manifests,
                            policies,
                            workload,
                            new Way("the cluster", OUTSIDE, "ipBlock"),
                            complaints);
                    outward(
                            manifests,
                            policies,
                            workload,
                            new Way("its namespace", OTHER_NAMESPACE, "namespaceSelector"),
                            complaints);
                });
        return List.copyOf(complaints);
    }

    private static void judge(
            Call call, boolean isMade, boolean maySend, boolean mayHear, Set<String> complaints) {
        if (isMade && !maySend) {
            complaints.add(call + ", and no policy lets it send that");
        }
        if (isMade && !mayHear) {
            complaints.add(call + ", and no policy lets that be heard");
        }
        if (!isMade && maySend) {
            complaints.add(call.unmade("send to"));
        }
        if (!isMade && mayHear) {
            complaints.add(call.unmade("be heard by"));
        }
    }

    private Set<Call> wanted(Manifests manifests, Set<String> complaints) {
        Set<Call> wanted = new HashSet<>();
        manifests
                .workloads()
                .forEach(from ->
                        addresses(manifests, from)
                                .forEach((host, ports) ->
                                        ports.forEach(port -> {
                                            var to = manifests.behind(host).toList();
                                            if (to.isEmpty()) {
                                                complaints.add(
                                                        "%s asks %s, which is unknown"
                                                                .formatted(from, host));
                                            }
                                            to.forEach(it ->
                                                    wanted.add(
                                                            new Call(
                                                                    from.toString(),
                                                                    it.toString(),
                                                                    listening(
                                                                            manifests, host, port,
                                                                            it))));
                                        })));
        return wanted;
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

    private Map<String, Set<Integer>> addresses(Manifests manifests, Workload from) {
        Map<String, Set<Integer>> addresses = new TreeMap<>();
        from.containers()
                .forEach(container -> {
                    var variables = called(manifests, from, container);
                    variables.forEach((name, value) -> {
                        if (!name.startsWith(NEIGHBOUR)) {
                            find(value.asText(), addresses);
                        }
                        var port = variables.get(name.replaceAll("_HOST$", "_PORT"));
                        if (name.endsWith("_HOST") && port != null) {
                            find(value.asText() + ":" + port.asText(), addresses);
                        }
                    });
                    Stream.of("command", "args")
                            .map(it ->
                                    container.path(it).valueStream().map(JsonNode::asText).toList())
                            .forEach(words -> find(String.join(" ", words), addresses));
                });
        if (from.isService()) {
            shop.service(from.module())
                    .asks()
                    .forEach(it -> add(addresses, it, shop.service(it).port()));
        }
        return addresses;
    }

    /// The variables that may name what a container calls. Only browsers call the shop's URL and
    /// the origins of its pages. A region of SES stands for its endpoint, and each payment provider
    /// but the simulator is outside the cluster.
    private static Map<String, JsonNode> called(
            Manifests manifests, Workload from, JsonNode container) {
        var variables = manifests.variables(container);
        variables.remove("WINEMALL_SHOP_URL");
        variables.remove("WINEMALL_PAGES_PAYMENTORIGINS");
        if (from.isService()
                && from.module().equals("order-service")
                && !Settings.simulatesPayments(variables)) {
            variables.putIfAbsent(
                    "WINEMALL_PAYMENTS_PROVIDER_URL", new TextNode("https://provider"));
        }
        if (variables.containsKey("WINEMALL_MAIL_SES_REGION")) {
            variables.putIfAbsent("WINEMALL_MAIL_SES_ENDPOINT", new TextNode("https://amazon"));
        }
        return variables;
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

    private static boolean maySend(List<Resource> policies, Workload from, Workload to, int port) {
        return rules(policies, from, "Egress")
                .anyMatch(rule -> allows(rule.path("to"), rule.path("ports"), to, port));
    }

    /// Strimzi creates a policy from the peers of a listener.
    private static boolean mayHear(List<Resource> policies, Workload from, Workload to, int port) {
        var listeners =
                to.resource()
                        .elements("/spec/kafka/listeners")
                        .filter(it -> it.path("port").asInt() == port);
        return rules(policies, to, "Ingress")
                        .anyMatch(rule -> allows(rule.path("from"), rule.path("ports"), from, port))
                || listeners.anyMatch(it -> isAmong(it.path("networkPolicyPeers"), from));
    }

    private static Stream<JsonNode> rules(List<Resource> policies, Workload workload, String type) {
        return selecting(policies, workload, type)
                .flatMap(policy -> policy.elements("/spec/" + type.toLowerCase(Locale.ROOT)));
    }

    private static Stream<Resource> selecting(
            List<Resource> policies, Workload workload, String type) {
        return policies.stream()
                .filter(policy ->
                        policy.elements("/spec/policyTypes")
                                .anyMatch(it -> it.asText().equals(type)))
                .filter(policy -> Labels.select(policy.at("/spec/podSelector"), workload.labels()));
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

    private static void denied(List<Resource> policies, Workload workload, Set<String> complaints) {
        Stream.of("Ingress", "Egress")
                .filter(type -> selecting(policies, workload, type).findAny().isEmpty())
                .forEach(type ->
                        complaints.add(
                                "%s: no policy restricts its %s"
                                        .formatted(workload, type.toLowerCase(Locale.ROOT))));
    }

    private static void outward(
            Manifests manifests,
            List<Resource> policies,
            Workload workload,
            Way way,
            Set<String> complaints) {
        var may =
                rules(policies, workload, "Egress")
                        .anyMatch(rule -> !isForNames(rule) && leads(rule, way));
        var does =
                workload.containers()
                        .flatMap(container ->
                                called(manifests, workload, container).values().stream())
                        .anyMatch(value -> way.address().matcher(value.asText()).matches());
        if (may && !does) {
            complaints.add("%s may leave %s, and does not".formatted(workload, way.what()));
        }
        if (does && !may) {
            complaints.add("%s leaves %s, and no policy lets it".formatted(workload, way.what()));
        }
    }

    /// DNS is allowed to any address and is no connection to the outside.
    private static boolean isForNames(JsonNode rule) {
        return Set.copyOf(rule.path("ports").findValuesAsText("port")).equals(Set.of("53"));
    }

    private static boolean leads(JsonNode rule, Way way) {
        var peers = rule.path("to");
        return peers.isEmpty() || peers.valueStream().anyMatch(it -> it.has(way.peer()));
    }

    /// A connection that leaves the namespace or the cluster.
    ///
    /// @param what the namespace or the cluster
    /// @param address an address outside
    /// @param peer the peer in a policy
    private record Way(String what, Pattern address, String peer) {}

    private record Call(String from, String to, int port) {

        String unmade(String what) {
            return "%s may %s %s on %d, and does not ask it".formatted(from, what, to, port);
        }

        @Override
        public String toString() {
            return "%s asks %s on %d".formatted(from, to, port);
        }
    }
}
