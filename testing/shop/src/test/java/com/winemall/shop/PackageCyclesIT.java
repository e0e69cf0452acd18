package com.winemall.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.winemall.test.architecture.ArchitectureRules;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// Checks the modules that do not apply [ArchitectureRules] themselves. Only this module has all of
/// them on its class path.
@Tag("slow")
class PackageCyclesIT {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allinone",
                "contracts",
                "embedded",
                "local",
                "redis",
                "settings",
                "simulators",
                "spreadsheets",
                "test",
                "tokens"
            })
    void the_packages_of_a_module_form_no_cycle(String module) throws IOException {
        var resolver = new PathMatchingResourcePatternResolver();
        var root = "classpath*:com/winemall/" + module;
        var all = resolver.getResources(root + "/**/*.class");
        assertThat(all).isNotEmpty();

        // Importing is slow, and a single package cannot form a cycle.
        if (all.length > resolver.getResources(root + "/*.class").length) {
            ArchitectureRules.PACKAGES_FORM_NO_CYCLE.check(
                    new ClassFileImporter()
                            .withImportOption(new DoNotIncludeTests())
                            .importPackages("com.winemall." + module));
        }
    }
}
