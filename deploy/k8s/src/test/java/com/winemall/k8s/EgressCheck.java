package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.winemall.settings.installation.Providers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A pod may leave the namespace on exactly the ports of its servers and providers. The services'
/// own [Providers] decides which providers the settings turn on.
final class EgressCheck implements Check {

    private static final int DNS = 53;
    private static final int HTTPS = 443;
    private static final int POD_IDENTITY = 80;
    private static final int ANNOUNCED_BY_REDIS = 6379;

    /// The hosts in the namespace have no dot in their names.
    private static final Pattern ADDRESS = Pattern.compile("\\.[a-z]+:(\\d+)");

    private static final Pattern URL_WITHOUT_PORT = Pattern.compile("https://[^:]+");

    private final Shop shop;

    EgressCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        for (var workload : manifests.workloads().toList()) {
            var open = openPorts(manifests, workload);
            var used = usedPorts(workload);
            open.stream()
                    .filter(port -> !used.contains(port))
                    .forEach(port ->
                            violations.add(
                                    "%s may connect out on port %d, and does not"
                                            .formatted(workload, port)));
            used.stream()
                    .filter(port -> !open.contains(port))
                    .forEach(port ->
                            violations.add(
                                    "%s connects out on port %d, and no policy lets it"
                                            .formatted(workload, port)));
        }
        return violations;
    }

    /// Port 0 stands for a rule that allows all ports.
    static Set<Integer> openPorts(Manifests manifests, Workload workload) {
        return manifests
                .rules(workload, "Egress")
                .filter(rule -> leadsOutside(rule.path("to")))
                .map(rule -> rule.path("ports"))
                .flatMap(ports ->
                        ports.isEmpty()
                                ? Stream.of(0)
                                : ports.valueStream().map(it -> it.path("port").asInt()))
                .collect(Collectors.toSet());
    }

    private static boolean leadsOutside(JsonNode peers) {
        return peers.isEmpty()
                || peers.valueStream()
                        .anyMatch(it -> it.has("ipBlock") || it.has("namespaceSelector"));
    }

    private Set<Integer> usedPorts(Workload workload) {
        Set<Integer> ports = new TreeSet<>(Set.of(DNS));
        for (var text : shop.addresses(workload)) {
            ADDRESS.matcher(text).results().forEach(it -> ports.add(Integer.parseInt(it.group(1))));
            if (URL_WITHOUT_PORT.matcher(text).matches()) {
                ports.add(HTTPS);
            }
        }
        if (has(workload, "SPRING_DATA_REDIS_.+_NODES")) {
            ports.add(ANNOUNCED_BY_REDIS);
        }
        if (workload.isService() && (callsProvider(workload) || callsBeacon(workload))) {
            ports.add(HTTPS);
        }
        if (workload.isService() && workload.module().equals("notification-service")) {
            ports.addAll(emailPorts(workload));
        }
        return ports;
    }

    private static boolean callsBeacon(Workload service) {
        return service.module().equals("order-service")
                && service.environment()
                        .getProperty("winemall.beacon.enabled", Boolean.class, true);
    }

    private static boolean callsProvider(Workload service) {
        var providers = Providers.of(service.environment());
        return switch (service.module()) {
            case "order-service" ->
                    switch (providers.payments()) {
                        case PORTONE, STRIPE -> true;
                        case NONE, SIMULATOR ->
                                "JUSO"
                                        .equals(
                                                service.variables()
                                                        .get("WINEMALL_ADDRESSSEARCH_PROVIDER"));
                    };
            case "user-service" ->
                    switch (providers.identification()) {
                        case PORTONE -> true;
                        case NONE, SIMULATOR -> has(service, "WINEMALL_LOGIN_PROVIDERS_.+");
                    };
            // The merchant can add a webhook, or import photos, at any time.
            case "notification-service", "product-service" -> true;
            default -> false;
        };
    }

    private List<Integer> emailPorts(Workload service) {
        var environment = service.environment();
        var port = "winemall.email.smtp.port";
        return switch (Providers.of(environment).email()) {
            case NONE, SIMULATOR -> List.of();
            case SES -> List.of(HTTPS, POD_IDENTITY);
            case SMTP ->
                    List.of(
                            Integer.parseInt(
                                    environment.getProperty(
                                            port,
                                            shop.service(service.module()).defaults().get(port))));
        };
    }

    private static boolean has(Workload workload, String variable) {
        return workload.variables().keySet().stream().anyMatch(name -> name.matches(variable));
    }
}
