package com.winemall.order;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.winemall.test.ArchitectureRules;

@AnalyzeClasses(packages = "com.winemall.order", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest static final ArchTests RULES = ArchTests.in(ArchitectureRules.class);

    /// Settings carry Spring's annotations; nothing of it runs in the core.
    @ArchTest
    static final ArchRule THE_CORE_IS_PLAIN_JAVA =
            classes()
                    .that()
                    .resideInAPackage("com.winemall.order.core")
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(
                            "com.winemall.order.core",
                            "com.winemall.contracts..",
                            "com.winemall.settings..",
                            "java.lang..",
                            "java.math",
                            "java.net",
                            "java.time",
                            "java.util..",
                            "org.jspecify..",
                            "com.fasterxml.jackson.annotation",
                            "org.springframework.boot.context.properties..");
}
