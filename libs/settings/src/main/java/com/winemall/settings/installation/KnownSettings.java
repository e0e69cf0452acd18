package com.winemall.settings.installation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The settings of all services, from `known-settings.txt`, and the variables of our scripts and
/// compose files, from `script-variables.txt`. Each service has the whole list, because all
/// services may share one environment (ADR 59).
public final class KnownSettings {

    private static final String PREFIX = "WINEMALL_";

    private static final String SERVICE_HOST = "_SERVICE_HOST";

    /// What Kubernetes appends to the name of a Service in the variables that it gives to a pod.
    private static final Pattern SERVICE_LINK =
            Pattern.compile(
                    "_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_[0-9]+_(TCP|UDP|SCTP)(_.+)?)?)");

    private final List<KnownSetting> settings =
            lines("known-settings.txt").map(KnownSetting::parse).toList();
    private final List<String> scriptVariables = lines("script-variables.txt").toList();
    private final List<Pattern> patterns = settings.stream().map(KnownSetting::variables).toList();

    public List<KnownSetting> all() {
        return settings;
    }

    /// Returns whether a service or one of our scripts reads this environment variable.
    public boolean isKnown(String variable) {
        return scriptVariables.contains(variable)
                || patterns.stream().anyMatch(pattern -> pattern.matcher(variable).matches());
    }

    /// Validates environment variable names. Names that do not begin with `WINEMALL_` are ignored.
    ///
    /// @throws InvalidSettingException if a variable is unknown; the message suggests the closest
    ///   match
    public void requireKnown(Collection<String> variables) {
        var unknown =
                variables.stream()
                        .filter(name -> name.startsWith(PREFIX))
                        .filter(name -> !isKnown(name) && !isFromKubernetes(name, variables))
                        .sorted()
                        .map(name ->
                                name + " is not a setting. Did you mean " + nearest(name) + "?")
                        .toList();
        if (!unknown.isEmpty()) {
            throw new InvalidSettingException(
                    String.join("\n", unknown),
                    "Correct or remove these environment variables. docs/reference/settings.md explains"
                            + " their names");
        }
    }

    /// Unless a pod has `enableServiceLinks: false`, a Service such as `winemall-kafka-bootstrap`
    /// gives it `WINEMALL_KAFKA_BOOTSTRAP_SERVICE_HOST` and several variables for its ports.
    private static boolean isFromKubernetes(String name, Collection<String> variables) {
        return variables.stream()
                .filter(host -> host.endsWith(SERVICE_HOST))
                .map(host -> host.substring(0, host.length() - SERVICE_HOST.length()))
                .anyMatch(service ->
                        name.startsWith(service)
                                && SERVICE_LINK
                                        .matcher(name.substring(service.length()))
                                        .matches());
    }

    private String nearest(String name) {
        var pairs = letterPairs(name);
        return Stream.concat(
                        settings.stream().map(KnownSetting::variable), scriptVariables.stream())
                .max(
                        Comparator.comparingDouble(
                                candidate -> similarity(pairs, letterPairs(candidate))))
                .orElseThrow();
    }

    /// The Sørensen-Dice coefficient. Unlike an edit distance, it also finds a name of which a
    /// whole word was left out.
    private static double similarity(Set<String> one, Set<String> other) {
        return 2.0 * one.stream().filter(other::contains).count() / (one.size() + other.size());
    }

    private static Set<String> letterPairs(String name) {
        var letters =
                "^"
                        + name.substring(PREFIX.length()).replace("_", "").toUpperCase(Locale.ROOT)
                        + "$";
        Set<String> pairs = new HashSet<>();
        for (int i = 0; i + 2 <= letters.length(); i++) {
            pairs.add(letters.substring(i, i + 2));
        }
        return pairs;
    }

    private static Stream<String> lines(String file) {
        try (var in = KnownSettings.class.getResourceAsStream("/" + file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
