package com.winemall.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.ShopService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Facts about a service, from its settings and class files.
///
/// @param port the service's port
/// @param database the service's database name, or empty
/// @param settings all its settings
/// @param defaults the values in its files, and the defaults of our own settings
/// @param meters the texts in its classes that can name a metric, in the spelling of Prometheus
/// @param dependencies the services that it calls
/// @param kafka its use of Kafka; none for the gateway
record ServiceCode(
        String name,
        int port,
        String database,
        SettingNames settings,
        Map<String, String> defaults,
        Set<String> meters,
        Set<String> dependencies,
        KafkaUse kafka) {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z.-]+)");
    private static final Pattern LOOPBACK = Pattern.compile("127\\.0\\.0\\.1|localhost");

    static ServiceCode of(String name) {
        var classes = Project.ROOT.resolve(name).resolve("target/classes");
        if (!Files.isDirectory(classes)) {
            throw new IllegalStateException(name + " is not compiled: mvn compile");
        }
        var own = yaml(Shop.settings(name));
        var isService = !own.containsKey("spring.main.web-application-type");
        Map<String, String> values = new TreeMap<>();
        if (isService) {
            values.putAll(yaml(resource("service-defaults.yaml")));
        }
        values.putAll(own);
        var metadata = metadata(classes);
        return new ServiceCode(
                name,
                Integer.parseInt(values.get("server.port")),
                values.getOrDefault("winemall.database", ""),
                settings(values, metadata),
                defaults(values, metadata),
                meters(classes),
                dependenciesOf(name, isService, classes),
                KafkaUse.of(name, classes));
    }

    /// The dead-letter topics of its consumers.
    Set<String> deadLetterTopics() {
        Set<String> own = new TreeSet<>();
        kafka.subscriptions().forEach(it -> own.add(it.deadLetters()));
        return own;
    }

    private static SettingNames settings(Map<String, String> values, List<JsonNode> metadata) {
        Set<String> names = new TreeSet<>(values.keySet());
        // Every service reads this setting by its name, so it has no metadata.
        names.add(ServiceKeys.PROPERTY);
        values.values()
                .forEach(value ->
                        PLACEHOLDER.matcher(value).results().forEach(it -> names.add(it.group(1))));
        Set<String> maps = new TreeSet<>();
        for (var property : metadata) {
            var name = property.path("name").asText();
            names.add(name);
            if (property.path("type").asText().startsWith("java.util.Map")) {
                maps.add(name);
            }
        }
        return new SettingNames(names, maps);
    }

    /// Returns the settings with a default on localhost, which may be inside a placeholder.
    Map<String, String> loopback() {
        Map<String, String> loopback = new TreeMap<>(defaults);
        loopback.values().removeIf(value -> !LOOPBACK.matcher(value).find());
        return loopback;
    }

    private static Map<String, String> defaults(
            Map<String, String> values, List<JsonNode> metadata) {
        Map<String, String> defaults = new TreeMap<>(values);
        for (var property : metadata) {
            var name = property.path("name").asText();
            if (name.startsWith("winemall.")) {
                defaults.putIfAbsent(name, property.path("defaultValue").asText());
            }
        }
        return defaults;
    }

    private static Set<String> meters(Path classes) {
        Set<String> meters = new TreeSet<>();
        for (var model : KafkaUse.models(classes)) {
            for (var entry : model.constantPool()) {
                if (entry instanceof StringEntry text
                        && text.stringValue().startsWith("winemall.")) {
                    meters.add(text.stringValue().replace('.', '_'));
                }
            }
        }
        return meters;
    }

    /// A service calls each [ShopService] that its code names, and all of them if it lists them.
    /// The gateway calls all. All but user-service itself fetch the token keys from user-service.
    private static Set<String> dependenciesOf(String name, boolean isService, Path classes) {
        Set<String> named = new TreeSet<>();
        var services = ClassDesc.of(ShopService.class.getName());
        for (var model : KafkaUse.models(classes)) {
            for (var entry : model.constantPool()) {
                if (entry instanceof MemberRefEntry member && member.owner().matches(services)) {
                    named.add(member.name().stringValue());
                }
            }
        }
        Set<String> dependencies = new TreeSet<>(Set.of(ShopService.USERS.id()));
        for (var service : ShopService.values()) {
            if (!isService || named.contains("values") || named.contains(service.name())) {
                dependencies.add(service.id());
            }
        }
        if (name.equals("user-service")) {
            dependencies.remove(name);
        }
        return dependencies;
    }

    /// Settings of the service's classes, then those of all libraries.
    private static List<JsonNode> metadata(Path classes) {
        var file = "META-INF/spring-configuration-metadata.json";
        try {
            List<URL> sources = new ArrayList<>();
            if (Files.exists(classes.resolve(file))) {
                sources.add(classes.resolve(file).toUri().toURL());
            }
            sources.addAll(Collections.list(ServiceCode.class.getClassLoader().getResources(file)));
            List<JsonNode> properties = new ArrayList<>();
            for (var source : sources) {
                try (var in = source.openStream()) {
                    JSON.readTree(in).path("properties").forEach(properties::add);
                }
            }
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> yaml(Path file) {
        return flat(Shop.read(file));
    }

    private static Map<String, String> yaml(URL resource) {
        try (var in = resource.openStream()) {
            return flat(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL resource(String name) {
        return Objects.requireNonNull(ServiceCode.class.getClassLoader().getResource(name), name);
    }

    private static Map<String, String> flat(String yaml) {
        try {
            Map<String, String> values = new TreeMap<>();
            Resource.walk(
                    "",
                    YAML.readTree(yaml),
                    (path, node) -> {
                        if (node.isValueNode()) {
                            values.put(path.substring(1).replace('/', '.'), node.asText());
                        }
                    });
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
