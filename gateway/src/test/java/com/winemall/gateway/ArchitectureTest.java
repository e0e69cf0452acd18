package com.winemall.gateway;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.winemall.test.ArchitectureRules;
import org.junit.jupiter.api.Test;
import org.springframework.modulith.core.ApplicationModules;

@AnalyzeClasses(packages = "com.winemall.gateway", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest static final ArchTests rules = ArchTests.in(ArchitectureRules.class);

    /// The pages are written from the crowd's micro-cache, the crowd's routes check tokens and
    /// limits, and those checks call user-service. No package knows one that stands above it here.
    @ArchTest
    static final ArchRule EACH_JOB_USES_ONLY_THOSE_BELOW_IT =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .ensureAllClassesAreContainedInArchitectureIgnoring("com.winemall.gateway")
                    .layer("frontend")
                    .definedBy("com.winemall.gateway.frontend")
                    .layer("crowd")
                    .definedBy("com.winemall.gateway.crowd")
                    .layer("access")
                    .definedBy("com.winemall.gateway.access")
                    .layer("routing")
                    .definedBy("com.winemall.gateway.routing")
                    .layer("server")
                    .definedBy("com.winemall.gateway.server")
                    .whereLayer("frontend")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("crowd")
                    .mayOnlyBeAccessedByLayers("frontend")
                    .whereLayer("access")
                    .mayOnlyBeAccessedByLayers("frontend", "crowd")
                    .whereLayer("routing")
                    .mayOnlyBeAccessedByLayers("frontend", "crowd", "access");

    @Test
    void the_modules_use_only_what_they_declare() {
        // verify() throws only once in a JVM, so a second attempt of this test would pass.
        ApplicationModules.of(GatewayApplication.class).detectViolations().throwIfPresent();
    }
}
