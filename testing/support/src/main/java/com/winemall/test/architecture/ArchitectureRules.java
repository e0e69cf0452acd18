package com.winemall.test.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaConstructor.CONSTRUCTOR_NAME;
import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.winemall.test.AddedColumns;
import java.util.Set;

/// The architecture rules of all services. Each service's `ArchitectureTest` applies them.
public final class ArchitectureRules {

    private static final Set<String> ADAPTERS = Set.of("kafka", "web", "persistence", "http");

    private static final String STREAM_OF_ROWS =
            "org.springframework.jdbc.core.simple.JdbcClient$MappedQuerySpec.stream(";

    /// A feature with business rules has its adapters in packages of their own, named after the
    /// technology. Its root package uses none of these technologies. Other features are one
    /// package.
    @ArchTest
    public static final ArchRule DOMAIN_IS_FREE_OF_INFRASTRUCTURE =
            noClasses()
                    .that(areTheRootOfAFeatureWithAdapters())
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(
                                    "java.sql..",
                                    "jakarta.servlet..",
                                    "org.apache.kafka..",
                                    "org.springframework.http..",
                                    "org.springframework.jdbc..",
                                    "org.springframework.kafka..",
                                    "org.springframework.web..",
                                    "tools.jackson..",
                                    "com.winemall.starter.web",
                                    "com.winemall.starter.web.input",
                                    "com.winemall.starter.database.jdbc.."))
                    .allowEmptyShould(true);

    /// Adapters depend on the root of their feature, never on each other.
    @ArchTest
    public static final ArchRule ADAPTERS_ARE_INDEPENDENT =
            slices().matching("com.winemall.*.*.(kafka|web|persistence|http)..")
                    .should()
                    .notDependOnEachOther()
                    .allowEmptyShould(true);

    @ArchTest
    public static final ArchRule FEATURES_FORM_NO_CYCLE =
            slices().matching("com.winemall.(*).(*)..")
                    .should()
                    .beFreeOfCycles()
                    .allowEmptyShould(true);

    /// Each package is a slice, so a package and its subpackage cannot use each other either.
    @ArchTest
    public static final ArchRule PACKAGES_FORM_NO_CYCLE =
            slices().matching("com.winemall.(**)").should().beFreeOfCycles();

    /// A `ProblemException` is an HTTP response, and these classes have no request to respond to.
    /// They may catch one from a client that they share with a controller.
    @ArchTest
    public static final ArchRule ONLY_REQUEST_HANDLING_CREATES_PROBLEMS =
            noClasses()
                    .that(areIndependentOfRequests())
                    .should()
                    .accessTargetWhere(
                            describe(
                                    "a ProblemException is created",
                                    access -> createsProblem(access.getTarget())))
                    .allowEmptyShould(true);

    /// A service that wrote to Redis or to the tables of a pool by itself would set the two apart.
    @ArchTest
    public static final ArchRule ONLY_FIRST_COME_WRITES_POOLS =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("com.winemall.firstcome..")
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "com.winemall.firstcome.(redis|postgres.Jdbc|admission.EntryWriter).*")
                    .allowEmptyShould(true);

    /// Time and ids are injected, so that tests control them.
    @ArchTest
    public static final ArchRule TIME_AND_IDS_ARE_INJECTED =
            noClasses()
                    .should()
                    .accessTargetWhere(
                            describe(
                                    "uses a clock or random values",
                                    access -> usesClockOrRandom(access.getTarget())))
                    .allowEmptyShould(true);

    @ArchTest
    public static final ArchRule NAMES_ARE_SPECIFIC =
            classes()
                    .should()
                    .haveNameNotMatching(
                            ".*(Manager|Helper|Util|Utils|Impl|DTO|Dto|Base[A-Z].*|Abstract.*)$")
                    .allowEmptyShould(true);

    /// The supertypes are patterns because library classes are not imported: ArchUnit does not know
    /// that a `ProblemException` is a `Throwable`, or that a `LeasedJob` is a `PollingJob`.
    @ArchTest
    public static final ArchRule NAMES_END_IN_THEIR_ROLE =
            CompositeArchRule.of(subtypesEndIn("Exception", ".*Exception|java.*(Throwable|Error)"))
                    .and(subtypesEndIn("Repository", "org.springframework.data.*Repository"))
                    .and(subtypesEndIn("Job", "com.winemall.starter.jobs.*Job"));

    /// The starter's messaging package is exempt, because its adapters wrap these listeners.
    @ArchTest
    public static final ArchRule KAFKA_CONSUMERS_ARE_NAMED_LISTENER =
            classes()
                    .that()
                    .areAssignableTo(
                            nameMatching(
                                    "com.winemall.starter.messaging.(Poll|Batch|Record)Listener"))
                    .and()
                    .resideOutsideOfPackage("com.winemall.starter.messaging..")
                    .should()
                    .haveSimpleNameEndingWith("Listener")
                    .allowEmptyShould(true);

    @ArchTest
    public static final ArchRule CONTROLLERS_CONTAIN_NO_SQL =
            noClasses()
                    .that()
                    .haveSimpleNameEndingWith("Controller")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("org.springframework.jdbc.core..")
                    .allowEmptyShould(true);

    @ArchTest
    public static final ArchRule SETTINGS_ARE_RECORDS =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("org.springframework.beans.factory.annotation.Value")
                    .allowEmptyShould(true);

    /// A stream of rows holds its connection until it is closed. A few unclosed streams exhaust the
    /// connection pool.
    @ArchTest
    public static final ArchRule ROWS_ARE_NOT_STREAMED =
            noClasses()
                    .should()
                    .accessTargetWhere(
                            describe(
                                    "rows are streamed",
                                    access ->
                                            access.getTarget()
                                                    .getFullName()
                                                    .startsWith(STREAM_OF_ROWS)))
                    .allowEmptyShould(true);

    /// In the all-in-one process each service has a class loader of its own, in which the proxy of
    /// a repository can only use public types. Other tests of a service would not notice that.
    @ArchTest
    public static final ArchRule ENTITIES_AND_REPOSITORIES_ARE_PUBLIC =
            classes()
                    .that()
                    .areAnnotatedWith("jakarta.persistence.Entity")
                    .or()
                    .areAssignableTo("org.springframework.data.repository.Repository")
                    .should()
                    .bePublic()
                    .allowEmptyShould(true);

    /// A statement prepared before a column is added fails afterwards if it returns all columns of
    /// the table. See [AddedColumns].
    @ArchTest
    public static final ArchRule SQL_NAMES_THE_COLUMNS_OF_TABLES =
            classes().should(new ExplicitColumnsCondition()).allowEmptyShould(true);

    private static DescribedPredicate<JavaClass> areIndependentOfRequests() {
        var role =
                nameMatching(
                        "com\\.winemall\\.(.*Repository|.*Job|starter\\.messaging\\..*Listener)");
        return resideInAnyPackage("..core..", "..persistence..", "..kafka..")
                .or(belongTo(assignableTo(role)))
                .or(belongTo(annotatedWith("org.springframework.stereotype.Repository")))
                .and(resideOutsideOfPackage("..web.."))
                .as("are domain cores, repositories, Kafka listeners or jobs");
    }

    /// Matches constructors and factory methods, whether they are called or referenced.
    private static boolean createsProblem(AccessTarget target) {
        if (!(target instanceof AccessTarget.CodeUnitAccessTarget code)) {
            return false;
        }
        var created =
                code.getName().equals(CONSTRUCTOR_NAME) ? code.getOwner() : code.getRawReturnType();
        return created.getClassHierarchy().stream().anyMatch(ArchitectureRules::isWebException);
    }

    /// Uses reflection, because ArchUnit does not import the superclasses of a library's classes.
    private static boolean isWebException(JavaClass type) {
        return type.getPackageName().equals("com.winemall.starter.web")
                && Exception.class.isAssignableFrom(type.reflect());
    }

    private static ArchRule subtypesEndIn(String suffix, String supertypePattern) {
        return classes()
                .that()
                .areAssignableTo(nameMatching(supertypePattern))
                .should()
                .haveSimpleNameEndingWith(suffix)
                .allowEmptyShould(true);
    }

    private static boolean usesClockOrRandom(AccessTarget target) {
        var owner = target.getOwner().getName();
        var name = target.getName();
        return (owner.startsWith("java.time.") && (name.equals("now") || name.startsWith("system")))
                || (owner.equals("java.util.UUID") && name.equals("randomUUID"))
                || (owner.equals("java.lang.System") && name.equals("currentTimeMillis"));
    }

    private static DescribedPredicate<JavaClass> areTheRootOfAFeatureWithAdapters() {
        return describe(
                "are the root of a feature with adapters",
                type ->
                        type.getPackage().getSubpackages().stream()
                                .map(JavaPackage::getRelativeName)
                                .anyMatch(ADAPTERS::contains));
    }

    private ArchitectureRules() {}
}
