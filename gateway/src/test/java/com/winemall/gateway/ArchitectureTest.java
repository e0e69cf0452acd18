package com.winemall.gateway;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.winemall.test.architecture.ArchitectureRules;
import org.junit.jupiter.api.Test;
import org.springframework.modulith.core.ApplicationModules;

@AnalyzeClasses(packages = "com.winemall.gateway", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest static final ArchTests rules = ArchTests.in(ArchitectureRules.class);

    /// Each package depends only on packages that are listed after it.
    @ArchTest
    static final ArchRule PACKAGES_DEPEND_ONLY_ON_LOWER_LAYERS =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .ensureAllClassesAreContainedInArchitectureIgnoring("com.winemall.gateway")
                    .layer("frontend")
                    .definedBy("com.winemall.gateway.frontend..")
                    .layer("websocket")
                    .definedBy("com.winemall.gateway.websocket")
                    .layer("batching")
                    .definedBy("com.winemall.gateway.batching")
                    .layer("cache")
                    .definedBy("com.winemall.gateway.cache")
                    .layer("overload")
                    .definedBy("com.winemall.gateway.overload")
                    .layer("access")
                    .definedBy("com.winemall.gateway.access")
                    .layer("ratelimit")
                    .definedBy("com.winemall.gateway.ratelimit")
                    .layer("routing")
                    .definedBy("com.winemall.gateway.routing")
                    .layer("server")
                    .definedBy("com.winemall.gateway.server")
                    .layer("client")
                    .definedBy("com.winemall.gateway.client")
                    .whereLayer("frontend")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("websocket")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("batching")
                    .mayOnlyBeAccessedByLayers("websocket")
                    .whereLayer("cache")
                    .mayOnlyBeAccessedByLayers("frontend", "websocket")
                    .whereLayer("overload")
                    .mayOnlyBeAccessedByLayers("frontend", "websocket", "batching")
                    .whereLayer("access")
                    .mayOnlyBeAccessedByLayers(
                            "frontend", "websocket", "batching", "cache", "overload")
                    .whereLayer("routing")
                    .mayOnlyBeAccessedByLayers(
                            "frontend", "websocket", "batching", "cache", "overload", "access")
                    .whereLayer("ratelimit")
                    .mayOnlyAccessLayers("client")
                    .whereLayer("client")
                    .mayNotAccessAnyLayer();

    @Test
    void the_modules_use_only_what_they_declare() {
        // Spring Modulith 2.1.1's verify() throws only once in a JVM, so a rerun would pass.
        ApplicationModules.of(GatewayApplication.class).detectViolations().throwIfPresent();
    }
}
