package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.winemall.settings.KnownSettings;
import com.winemall.settings.Providers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// Every variable of a service is one of its settings, or one of those that all services share. No
/// address keeps its default on localhost.
final class Settings implements Check {

    private static final String MIGRATIONS = "WINEMALL_MIGRATIONS";

    /// Only used inside other variables.
    private static final String PART = "VALKEY_PASSWORD";

    /// Read by the OpenTelemetry library.
    private static final String TELEMETRY = "OTEL_";

    /// A default on localhost that applies if the setting before it is missing.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{([a-z.-]+):[^}]*(127\\.0\\.0\\.1|localhost)[^}]*}");

    /// Only a shop with the payment simulator needs this address.
    private static final String SIMULATOR_URL = "winemall.payments.provider.url";

    private static final KnownSettings KNOWN = new KnownSettings();

    private final Shop shop;

    Settings(Shop shop) {
        this.shop = shop;
    }

    @Override
    public List<String> complaints(Manifests manifests) {
        List<String> complaints = new ArrayList<>();
        manifests
                .workloads()
                .filter(workload -> workload.isService() || workload.isMigration())
                .forEach(workload -> {
                    var service = shop.service(workload.module());
                    workload.containers()
                            .map(manifests::variables)
                            .forEach(variables -> {
                                unknown(manifests, workload, service, variables, complaints);
                                bundles(workload, variables, complaints);
                                if (workload.isService()) {
                                    left(workload, service, variables, complaints);
                                }
                                migrations(workload, service, variables, complaints);
                            });
                });
        manifests
                .workloads()
                .filter(Workload::isAllInOne)
                .forEach(workload ->
                        workload.containers()
                                .flatMap(it -> manifests.variables(it).keySet().stream())
                                .filter(name ->
                                        !name.equals(PART)
                                                && !isOfOneDatabase(name)
                                                && !KNOWN.knows(name))
                                .filter(name ->
                                        shop.services().stream()
                                                .noneMatch(it -> it.settings().knows(name)))
                                .forEach(name -> complaints.add(noSetting(workload, name))));
        return complaints;
    }

    /// Such as `ORDERS_PASSWORD`, which the setting of all services refers to.
    private boolean isOfOneDatabase(String name) {
        return shop.services().stream()
                .map(ServiceCode::database)
                .filter(database -> !database.isEmpty())
                .anyMatch(database -> name.startsWith(database.toUpperCase(Locale.ROOT) + "_"));
    }

    private static String noSetting(Workload workload, String name) {
        return "%s sets %s, which is no setting".formatted(workload, name);
    }

    private static void unknown(
            Manifests manifests,
            Workload workload,
            ServiceCode service,
            Map<String, JsonNode> variables,
            List<String> complaints) {
        variables.keySet().stream()
                .filter(name -> !name.equals(PART) && !name.startsWith(TELEMETRY))
                .filter(name -> !service.settings().knows(name))
                .filter(name -> !(manifests.sharedSettings().has(name) && KNOWN.knows(name)))
                .forEach(name -> complaints.add(noSetting(workload, name)));
    }

    /// Certificate bundles are not in the metadata, so they are bound like in the service.
    private static void bundles(
            Workload workload, Map<String, JsonNode> variables, List<String> complaints) {
        var sources = new MutablePropertySources();
        Map<String, Object> texts = new HashMap<>();
        variables.forEach((name, value) -> texts.put(name, value.asText()));
        sources.addFirst(new SystemEnvironmentPropertySource("systemEnvironment", texts));
        var binder = new Binder(ConfigurationPropertySources.from(sources));
        try {
            binder.bind(
                    "spring.ssl",
                    Bindable.of(SslProperties.class),
                    new NoUnboundElementsBindHandler(BindHandler.DEFAULT));
        } catch (BindException e) {
            complaints.add(
                    "%s sets invalid certificate bundles: %s"
                            .formatted(workload, e.getCause().getMessage()));
        }
    }

    private static void left(
            Workload workload,
            ServiceCode service,
            Map<String, JsonNode> variables,
            List<String> complaints) {
        service.loopback()
                .forEach((name, value) -> {
                    var isItself = value.contains(":" + service.port());
                    var isUnused = name.equals(SIMULATOR_URL) && !simulatesPayments(variables);
                    if (!isItself
                            && !isUnused
                            && !variables.containsKey(SettingNames.variable(name))
                            && !placeholderIsSet(value, variables)) {
                        complaints.add(
                                "%s leaves %s at %s, which is its own machine"
                                        .formatted(workload, name, value));
                    }
                });
    }

    static boolean simulatesPayments(Map<String, JsonNode> variables) {
        var kind = variables.get(SettingNames.variable(Providers.PAYMENTS));
        return kind != null && kind.asText().equals("SIMULATOR");
    }

    private static boolean placeholderIsSet(String value, Map<String, JsonNode> variables) {
        return PLACEHOLDER
                .matcher(value)
                .results()
                .anyMatch(it -> variables.containsKey(SettingNames.variable(it.group(1))));
    }

    private static void migrations(
            Workload workload,
            ServiceCode service,
            Map<String, JsonNode> variables,
            List<String> complaints) {
        var given = variables.get(MIGRATIONS);
        var has = given == null ? "" : given.asText();
        var needs = workload.isMigration() ? "only" : service.database().isEmpty() ? "" : "await";
        if (!has.equals(needs)) {
            complaints.add("%s has %s=%s and needs %s".formatted(workload, MIGRATIONS, has, needs));
        }
    }
}
