package com.winemall.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.KnownSetting;
import com.winemall.settings.installation.KnownSettings;
import com.winemall.settings.installation.Providers;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.settings.sections.Section;
import com.winemall.settings.sections.SettingDefinition;
import com.winemall.starter.secret.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/// Compares `known-settings.txt` of `libs/settings` with the code and with the documents.
class KnownSettingsTest {

    private static final Path PROJECT = Path.of("../..");
    private static final KnownSettings KNOWN = new KnownSettings();
    private static final List<Bound> BOUND =
            settingsRecords().flatMap(KnownSettingsTest::bound).toList();

    /// The settings that the code reads by their names, without a record.
    private static final List<String> READ_BY_NAME =
            List.of(
                    Providers.PAYMENTS,
                    Providers.IDENTIFICATION,
                    Providers.EMAIL,
                    ServiceKeys.PROPERTY);

    @Test
    void the_list_has_exactly_the_settings_that_the_services_read() {
        Set<String> read = new TreeSet<>(READ_BY_NAME);
        BOUND.forEach(setting -> read.add(setting.name()));
        Stream.of(Section.class.getPermittedSubclasses())
                .flatMap(section -> SettingDefinition.allOf(section).stream())
                .map(setting -> setting.declared().property())
                .filter(property -> !property.isEmpty())
                .forEach(read::add);
        Stream.of(Service.values())
                .map(service -> service.id + "/src/main/resources/application.yaml")
                .forEach(file -> read.addAll(placeholders(file)));
        read.addAll(placeholders("libs/service-starter/src/main/resources/service-defaults.yaml"));

        assertThat(KNOWN.all())
                .extracting(KnownSetting::name)
                .as("libs/settings/src/main/resources/known-settings.txt")
                .containsExactlyInAnyOrderElementsOf(read);
    }

    @Test
    void a_secret_is_listed_as_one_and_names_the_service_that_reads_it() {
        var secrets = BOUND.stream().filter(setting -> setting.type() == Secret.class).toList();

        assertThat(secrets).isNotEmpty();
        for (var secret : secrets) {
            var readers =
                    Stream.of(Service.values())
                            .filter(service -> secret.isReadBy(service))
                            .map(service -> service.id)
                            .toList();
            assertThat(KNOWN.all())
                    .as(secret.name())
                    .anyMatch(known ->
                            known.name().equals(secret.name())
                                    && known.isSecret()
                                    && known.secretOf().containsAll(readers));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".github/workflows/release.yaml",
                "deploy/compose/.env.example",
                "deploy/compose/README.md",
                "deploy/compose/compose.yaml",
                "deploy/compose/get-images",
                "deploy/compose/make-bundle",
                "deploy/compose/make-env",
                "deploy/compose/pgbackrest/backup",
                "deploy/compose/pgbackrest/pgbackrest",
                "deploy/compose/restore",
                "deploy/compose/small.yaml",
                "deploy/compose/update",
                "deploy/images/build",
                "deploy/k8s/README.md",
                "deploy/k8s/setup/secrets",
                "testing/whole-shop/pom.xml",
                "docs/operations/backups.md",
                "docs/operations/installation.md",
                "docs/operations/operations.md",
                "docs/operations/upgrades.md",
                "docs/reference/settings.md"
            })
    void no_script_or_document_names_a_variable_that_would_stop_the_start(String file) {
        assertThat(find("WINEMALL_[A-Z0-9_]*[A-Z0-9]\\b", file)).allMatch(KNOWN::isKnown);
    }

    @Test
    void the_document_gives_each_setting_with_its_own_variable() {
        var rows = find("(?m)^\\| `winemall\\.[^|]+", "docs/reference/settings.md");

        assertThat(rows).isNotEmpty();
        for (var row : rows) {
            var name = row.split("`", -1)[1].replace("[0]", "[]").replace("KEY", "*");
            assertThat(KNOWN.all())
                    .as(row)
                    .anyMatch(known ->
                            List.of(name, name + "[]").contains(known.name())
                                    && row.contains("`" + known.variable() + "`"));
        }
    }

    private static Stream<Class<?>> settingsRecords() {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        return scanner.findCandidateComponents("com.winemall").stream()
                .map(found -> ClassUtils.resolveClassName(found.getBeanClassName(), null));
    }

    private static Stream<Bound> bound(Class<?> settings) {
        var prefix = settings.getAnnotation(ConfigurationProperties.class).value();
        return components(settings, prefix, settings);
    }

    /// Returns the settings of a record, which may be nested in `root`.
    private static Stream<Bound> components(Class<?> root, String prefix, Class<?> type) {
        var constructor =
                BindConstructorProvider.DEFAULT.getBindConstructor(Bindable.of(type), true);
        return Stream.of(constructor.getParameters())
                .flatMap(parameter ->
                        values(
                                root,
                                prefix
                                        + "."
                                        + DataObjectPropertyName.toDashedForm(parameter.getName()),
                                ResolvableType.forType(parameter.getParameterizedType())));
    }

    private static Stream<Bound> values(Class<?> root, String name, ResolvableType type) {
        var raw = type.toClass();
        if (raw == List.class) {
            return values(root, name + "[]", type.getGeneric(0));
        }
        if (raw == Map.class) {
            return values(root, name + ".*", type.getGeneric(1));
        }
        boolean isOneValue =
                !raw.isRecord()
                        || ApplicationConversionService.getSharedInstance()
                                .canConvert(String.class, raw);
        return isOneValue ? Stream.of(new Bound(root, name, raw)) : components(root, name, raw);
    }

    private static List<String> placeholders(String file) {
        return find("(?<=\\$\\{)winemall\\.[a-z.-]+", file);
    }

    private static List<String> find(String pattern, String file) {
        try {
            var text = Files.readString(PROJECT.resolve(file));
            return Pattern.compile(pattern)
                    .matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A setting that Spring binds to a component of the record `root`, or of one nested in it.
    private record Bound(Class<?> root, String name, Class<?> type) {

        boolean isReadBy(Service service) {
            return root.getName().startsWith(service.application.getPackageName() + ".");
        }
    }
}
