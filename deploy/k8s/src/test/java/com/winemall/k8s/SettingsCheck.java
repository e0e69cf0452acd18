package com.winemall.k8s;

import com.winemall.settings.installation.KnownSettings;
import com.winemall.settings.installation.Providers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;

/// Every variable of a service is one of its settings, or one of those that all services share. No
/// address keeps its default on localhost.
final class SettingsCheck implements Check {

    private static final String MIGRATIONS = "WINEMALL_MIGRATIONS";

    /// A default on localhost that applies if the setting before it is missing.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{([a-z.-]+):[^}]*(127\\.0\\.0\\.1|localhost)[^}]*}");

    private static final KnownSettings KNOWN = new KnownSettings();

    private final Shop shop;

    SettingsCheck(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> violations(Manifests manifests) {
        List<String> violations = new ArrayList<>();
        manifests
                .workloads()
                .filter(workload -> workload.isService() || workload.isMigration())
                .forEach(workload -> {
                    var service = shop.service(workload.module());
                    var variables = workload.variables();
                    unknown(manifests, workload, service, violations);
                    bundles(workload, violations);
                    if (workload.isService()) {
                        loopbackDefaults(workload, service, variables, violations);
                    }
                    migrations(workload, service, variables, violations);
                });
        return violations;
    }

    private static void unknown(
            Manifests manifests, Workload workload, ServiceCode service, List<String> violations) {
        for (var name : workload.variables().keySet()) {
            var stopsTheStart = name.startsWith("WINEMALL_") && !KNOWN.isKnown(name);
            var isRead =
                    service.settings().isKnown(name)
                            || isSecretOf(service, name)
                            || isShared(manifests, name);
            if (stopsTheStart || !isRead) {
                violations.add("%s sets %s, which is no setting".formatted(workload, name));
            }
        }
    }

    private static boolean isSecretOf(ServiceCode service, String name) {
        return KNOWN.all().stream()
                .anyMatch(
                        it -> it.secretOf().contains(service.name()) && it.variable().equals(name));
    }

    private static boolean isShared(Manifests manifests, String name) {
        return KNOWN.isKnown(name)
                && manifests.services().stream().allMatch(it -> it.variables().containsKey(name));
    }

    /// Certificate bundles are not in the metadata, so they are bound like in the service.
    private static void bundles(Workload workload, List<String> violations) {
        try {
            Binder.get(workload.environment())
                    .bind(
                            "spring.ssl",
                            Bindable.of(SslProperties.class),
                            new NoUnboundElementsBindHandler(BindHandler.DEFAULT));
        } catch (BindException e) {
            violations.add(
                    "%s sets invalid certificate bundles: %s"
                            .formatted(workload, e.getCause().getMessage()));
        }
    }

    private static void loopbackDefaults(
            Workload workload,
            ServiceCode service,
            Map<String, String> variables,
            List<String> violations) {
        service.loopback()
                .forEach((name, value) -> {
                    var isItself = value.contains(":" + service.port());

                    if (!isItself
                            && !isUnused(workload, name)
                            && !variables.containsKey(SettingNames.variable(name))
                            && !placeholderIsSet(value, variables)) {
                        violations.add(
                                "%s leaves %s at %s, which is its own machine"
                                        .formatted(workload, name, value));
                    }
                });
    }

    private static boolean isUnused(Workload workload, String address) {
        return switch (address) {
            case "winemall.payments.provider.url" ->
                    Providers.of(workload.environment()).payments() != Providers.Payments.SIMULATOR;
            // A shop needs no supplier, but one with the simulators has to use theirs.
            case "winemall.replenishment.supplier.url" ->
                    Providers.of(workload.environment()).email() != Providers.Email.SIMULATOR;
            case "spring.data.redis.host" ->
                    workload.variables().keySet().stream()
                            .anyMatch(name -> name.matches("SPRING_DATA_REDIS_.+_NODES"));
            default -> false;
        };
    }

    private static boolean placeholderIsSet(String value, Map<String, String> variables) {
        return PLACEHOLDER
                .matcher(value)
                .results()
                .anyMatch(it -> variables.containsKey(SettingNames.variable(it.group(1))));
    }

    private static void migrations(
            Workload workload,
            ServiceCode service,
            Map<String, String> variables,
            List<String> violations) {
        var has = variables.getOrDefault(MIGRATIONS, "");
        var needs = workload.isMigration() ? "only" : service.database().isEmpty() ? "" : "await";
        if (!has.equals(needs)) {
            violations.add("%s has %s=%s and needs %s".formatted(workload, MIGRATIONS, has, needs));
        }
    }
}
