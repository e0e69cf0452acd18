package com.winemall.order;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.Wave;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.ProgressBuilder;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.test.architecture.ArchitectureRules;
import com.winemall.tokens.Grade;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.modulith.core.ApplicationModules;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.service.annotation.GetExchange;

@AnalyzeClasses(packages = "com.winemall.order", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    private static final String CORE = "com.winemall.order.orders.core..";

    @ArchTest static final ArchTests RULES = ArchTests.in(ArchitectureRules.class);

    /// Settings carry Spring's annotations; nothing of it runs in the core.
    @ArchTest
    static final ArchRule THE_CORE_IS_PLAIN_JAVA =
            classes()
                    .that()
                    .resideInAPackage(CORE)
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(
                            CORE,
                            "com.winemall.contracts..",
                            "com.winemall.settings..",
                            "java.lang..",
                            "java.math",
                            "java.net",
                            "java.time..",
                            "java.util..",
                            "org.jspecify..",
                            "com.fasterxml.jackson.annotation",
                            "org.springframework.boot.context.properties..",
                            "org.springframework.modulith");

    @ArchTest
    static final ArchRule ONLY_THE_CORE_USES_ITS_INTERNALS =
            noClasses()
                    .that()
                    .resideOutsideOfPackage(CORE)
                    .should()
                    .accessTargetWhere(JavaAccess.Predicates.target(annotatedWith(Internal.class)))
                    .orShould()
                    .dependOnClassesThat()
                    .areAnnotatedWith(Internal.class);

    /// From the bottom up (ADR 13). A package may use only lower layers.
    private static final List<Set<String>> CORE_LAYERS =
            List.of(
                    Set.of("core"),
                    Set.of("fulfilment", "pricing"),
                    Set.of("order"),
                    Set.of("billing", "payments"),
                    Set.of("refunds"),
                    Set.of("actions"),
                    Set.of("rules"));

    @ArchTest
    static void the_core_is_layered(JavaClasses all) {
        var upwards =
                all.stream()
                        .filter(resideInAnyPackage(CORE))
                        .flatMap(it -> it.getDirectDependenciesFromSelf().stream())
                        .filter(it -> breaksCoreLayers(it.getOriginClass(), it.getTargetClass()));

        assertThat(upwards).isEmpty();
    }

    private static boolean breaksCoreLayers(JavaClass origin, JavaClass target) {
        return resideInAnyPackage(CORE).test(target)
                && !origin.getPackageName().equals(target.getPackageName())
                && coreLayerOf(origin) <= coreLayerOf(target);
    }

    private static int coreLayerOf(JavaClass type) {
        return IntStream.range(0, CORE_LAYERS.size())
                .filter(it -> CORE_LAYERS.get(it).contains(type.getPackage().getRelativeName()))
                .findAny()
                .orElseThrow(() -> new AssertionError(type.getName() + " is in no layer"));
    }

    @ArchTest
    static final ArchRule NO_RULE_CALLS_BACK_INTO_THE_FACADE =
            noClasses()
                    .that()
                    .resideInAPackage(CORE)
                    .and()
                    .doNotBelongToAnyOf(LockedOrder.class, OrderBatch.class)
                    .should()
                    .dependOnClassesThat(type(LockedOrder.class));

    /// The rules call each other in one direction. They all share the `OrderBatch`.
    @ArchTest
    static final ArchRule THE_RULES_FORM_NO_CYCLE =
            slices().assignedFrom(new RuleClasses()).should().beFreeOfCycles();

    /// Makes each class of the rules, with its nested classes, a slice.
    private static final class RuleClasses implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            var outermost = type.getName().replaceFirst("\\$.*", "");
            return type.getPackageName().equals(OrderBatch.class.getPackageName())
                            && !outermost.equals(OrderBatch.class.getName())
                    ? SliceIdentifier.of(outermost)
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the classes of the order rules";
        }
    }

    @ArchTest
    static final ArchRule THE_CORE_HAS_NO_PUBLIC_MUTABLE_FIELDS =
            fields().that()
                    .areDeclaredInClassesThat()
                    .resideInAPackage(CORE)
                    .and()
                    .arePublic()
                    .should()
                    .beFinal();

    @ArchTest
    static void every_status_change_is_checked_against_the_transition_table(JavaClasses all) {
        var setters =
                all.stream()
                        .flatMap(it -> it.getMethodCallsFromSelf().stream())
                        .filter(it ->
                                it.getTargetOwner().isAssignableTo(ProgressBuilder.With.class))
                        .filter(it -> it.getName().equals("withStatus"));

        assertThat(setters).map(it -> it.getOrigin().getName()).containsExactly("changeStatus");
    }

    @ArchTest
    static final ArchRule THE_CORE_OF_SALES_IS_PLAIN_JAVA =
            classes()
                    .that()
                    .resideInAPackage("com.winemall.order.sales.core..")
                    .should()
                    .onlyDependOnClassesThat(
                            resideInAnyPackage(
                                            "com.winemall.order.*.core..",
                                            "com.winemall.contracts..",
                                            "java.lang..",
                                            "java.time..",
                                            "java.util..",
                                            "org.jspecify..",
                                            "jakarta.validation.constraints",
                                            "com.fasterxml.jackson.annotation")
                                    .or(
                                            JavaClass.Predicates.belongToAnyOf(
                                                    Grade.class,
                                                    Lottery.class,
                                                    OfferedMethod.class,
                                                    Wave.class,
                                                    Wave.Holdback.class)));

    @ArchTest
    static final ArchRule THE_RULES_OF_SALES_FORM_NO_CYCLE =
            slices().assignedFrom(new SaleRuleSlices()).should().beFreeOfCycles();

    /// Each rule class is a slice. `AdmissionRules` is left out, because it names the classes that
    /// it permits.
    private static final class SaleRuleSlices implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getName().matches(".*sales\\.core\\.rules\\.\\w+Rules")
                            && !type.isInterface()
                    ? SliceIdentifier.of(type.getSimpleName())
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the rule classes of sales";
        }
    }

    @ArchTest
    static final ArchRule ONLY_THE_CHANGE_SERVICE_WRITES_ORDERS =
            noClasses()
                    .that()
                    .haveNameNotMatching(
                            ".*\\.(OrderChangeService|OrderBatchStore|OrderRepository)")
                    .should()
                    .callMethodWhere(
                            target(owner(type(OrderRepository.class)))
                                    .and(target(nameMatching("insert|update|lock.*"))));

    /// Only the change service writes orders, so no GET may reach it, however indirectly.
    @ArchTest
    static void no_get_request_changes_an_order(JavaClasses all) {
        var reads =
                all.stream()
                        .flatMap(it -> it.getMethods().stream())
                        .filter(it ->
                                it.isAnnotatedWith(GetMapping.class)
                                        || it.isAnnotatedWith(GetExchange.class))
                        .toList();

        assertThat(reads)
                .isNotEmpty()
                .filteredOn(it -> reachesTheChangeService(it, new HashSet<>()))
                .isEmpty();
    }

    private static boolean reachesTheChangeService(JavaCodeUnit code, Set<JavaCodeUnit> seen) {
        if (!code.getOwner().getName().startsWith("com.winemall.") || !seen.add(code)) {
            return false;
        }
        var used =
                Stream.concat(
                                code.getCallsFromSelf().stream(),
                                code.getCodeUnitReferencesFromSelf().stream())
                        .flatMap(it -> it.getTarget().resolveMember().stream());
        var overrides =
                code.getOwner().getAllSubclasses().stream()
                        .flatMap(it -> it.getMethods().stream())
                        .filter(it -> it.getName().equals(code.getName()));
        return code.getOwner().isEquivalentTo(OrderChangeService.class)
                || Stream.<JavaCodeUnit>concat(used, overrides)
                        .anyMatch(it -> reachesTheChangeService(it, seen));
    }

    @ArchTest
    static final ArchRule ONLY_THE_CHANGE_SERVICE_WRITES_SALES =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(SaleChangeService.class)
                    .should()
                    .callMethodWhere(
                            target(owner(type(SaleRepository.class)))
                                    .and(target(nameMatching("store|lock.*"))));

    /// A module uses only the modules that its `package-info` allows, and only their API.
    @Test
    void the_modules_keep_to_their_walls() {
        // Spring Modulith 2.1.1's verify() throws only once in a JVM, so a rerun would pass.
        ApplicationModules.of(OrderApplication.class).detectViolations().throwIfPresent();
    }
}
