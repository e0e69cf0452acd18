package com.winemall.allinone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;

import com.winemall.coupon.CouponApplication;
import com.winemall.notification.NotificationApplication;
import com.winemall.orchestrator.OrchestratorApplication;
import com.winemall.order.OrderApplication;
import com.winemall.product.ProductApplication;
import com.winemall.settings.ServiceKeys;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.security.SecurityAutoConfiguration;
import com.winemall.starter.web.ProblemAnswers;
import com.winemall.test.CallRoles;
import com.winemall.test.TestTokens;
import com.winemall.user.UserApplication;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.stereotype.Controller;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.service.annotation.HttpExchange;
import tools.jackson.databind.json.JsonMapper;

/// Asks the access rules of each service about each of its calls, for each role. No service is
/// started.
class CallRolesTest {

    private static final List<Class<?>> SERVICES =
            List.of(
                    CouponApplication.class,
                    NotificationApplication.class,
                    OrchestratorApplication.class,
                    OrderApplication.class,
                    ProductApplication.class,
                    UserApplication.class);
    private static final List<String> ROLES =
            List.of("CUSTOMER", "CELLAR", "SUPPORT", "ACCOUNTING", "ADMIN");

    /// Calls that are for other roles with this query.
    private static final List<String> WITH_QUERY = List.of("GET /api/orders?scope=all");

    /// Stands for an API key with all the roles that a key can have.
    private static final String KEY = "key";

    /// Stands for an API key with the role ACCOUNTING alone.
    private static final String READING_KEY = "reading key";

    /// The only calls of customers that a key may make. In each of them it acts as staff.
    private static final List<String> SHARED_WITH_KEYS =
            List.of(
                    "GET /api/orders/{id}",
                    "PUT /api/orders/{id}/address",
                    "GET /api/orders/{id}/box",
                    "POST /api/orders/{id}/cancellation",
                    "POST /api/orders/{id}/quotes",
                    "GET /api/orders/{id}/refunds",
                    "GET /api/orders/{id}/timeline",
                    "PUT /api/orders/{id}/way-to-pay",
                    "GET /api/orders/{id}/withdrawals",
                    "GET /api/stores",
                    "GET /api/users/{id}");

    @Test
    void every_call_is_for_the_roles_that_are_listed() {
        var calls =
                SERVICES.stream()
                        .flatMap(service -> calls(service).stream())
                        .sorted(
                                Comparator.<String, String>comparing(
                                                line -> line.substring(line.indexOf(' ')))
                                        .thenComparing(Comparator.naturalOrder()))
                        .toList();

        assertThat(String.join("\n", calls)).isEqualTo(String.join("\n", CallRoles.lines()));
    }

    private static List<String> calls(Class<?> service) {
        List<String> lines = new ArrayList<>();
        AccessRules rules =
                ReflectionTestUtils.invokeMethod(
                        BeanUtils.instantiateClass(service), "accessRules");
        new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SecurityAutoConfiguration.class))
                .withUserConfiguration(WebSecurity.class)
                .withPropertyValues("winemall.tokens.keys=http://127.0.0.1:1/keys")
                .withPropertyValues(ServiceKeys.PROPERTY + "=" + TestTokens.SERVICE_KEY)
                .withBean(Clock.class, Clock::systemUTC)
                .withBean(ProblemAnswers.class, () -> new ProblemAnswers(JsonMapper.shared()))
                .withBean(AccessRules.class, () -> Objects.requireNonNull(rules))
                .run(context -> {
                    var chain = context.getBean(SecurityFilterChain.class);
                    var access =
                            chain.getFilters().stream()
                                    .filter(AuthorizationFilter.class::isInstance)
                                    .map(AuthorizationFilter.class::cast)
                                    .findAny()
                                    .orElseThrow()
                                    .getAuthorizationManager();
                    targets(service)
                            .forEach(target -> {
                                var roles = rolesFor(target, access);
                                // Spring answers HEAD wherever there is a GET.
                                var head = target.replaceFirst("^GET", "HEAD");
                                assertThat(rolesFor(head, access)).as(head).isEqualTo(roles);
                                if (roles.contains("CUSTOMER")) {
                                    assertThat(isAllowed(target, KEY, access))
                                            .as("%s with an API key", target)
                                            .isEqualTo(SHARED_WITH_KEYS.contains(target));
                                }
                                if (!roles.equals(CallRoles.ANYONE)
                                        && isAllowed(target, READING_KEY, access)) {
                                    assertThat(target)
                                            .as("a call of a key that only reads")
                                            .matches("GET .*|POST .*lookups")
                                            .doesNotContain("notifications");
                                }
                                lines.add(target + ": " + roles);
                            });
                });
        return lines;
    }

    /// Such as `GET /api/events/{id}`.
    private static Stream<String> targets(Class<?> service) {
        var controllers = new ClassPathScanningCandidateComponentProvider(false);
        controllers.addIncludeFilter(new AnnotationTypeFilter(Controller.class));
        var own =
                controllers.findCandidateComponents(service.getPackageName()).stream()
                        .map(it -> ClassUtils.resolveClassName(it.getBeanClassName(), null))
                        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                        .flatMap(CallRolesTest::targets)
                        .distinct()
                        .toList();
        return Stream.concat(
                own.stream(),
                WITH_QUERY.stream().filter(it -> own.contains(it.substring(0, it.indexOf('?')))));
    }

    private static Stream<String> targets(Method method) {
        var shared = findMergedAnnotation(method, HttpExchange.class);
        if (shared != null) {
            return Stream.of(shared.method() + " " + shared.url());
        }
        var own = findMergedAnnotation(method, RequestMapping.class);
        if (own == null) {
            return Stream.of();
        }
        var type = findMergedAnnotation(method.getDeclaringClass(), RequestMapping.class);
        return Arrays.stream(own.method())
                .flatMap(verb ->
                        paths(type)
                                .flatMap(path -> paths(own).map(rest -> verb + " " + path + rest)));
    }

    private static Stream<String> paths(@Nullable RequestMapping mapping) {
        return mapping == null || mapping.path().length == 0
                ? Stream.of("")
                : Arrays.stream(mapping.path());
    }

    private static String rolesFor(String target, AuthorizationManager<HttpServletRequest> access) {
        if (isAllowed(target, null, access)) {
            return CallRoles.ANYONE;
        }
        if (isAllowed(target, CallRoles.SERVICES, access)) {
            return CallRoles.SERVICES;
        }
        var roles = new ArrayList<>(ROLES);
        roles.removeIf(role -> !isAllowed(target, role, access));
        // ACCOUNTING is listed only where it gives more than the rights of a customer.
        if (roles.contains("CUSTOMER")) {
            roles.remove("ACCOUNTING");
        }
        return String.join(", ", roles);
    }

    private static boolean isAllowed(
            String target, @Nullable String role, AuthorizationManager<HttpServletRequest> access) {
        var parts = target.replaceAll("\\{[^}]+}", "1").split("[ ?=]", -1);
        var request = new MockHttpServletRequest(parts[0], parts[1]);
        request.setServletPath(parts[1]);
        if (parts.length > 2) {
            request.setParameter(parts[2], parts[3]);
        }
        boolean isService = CallRoles.SERVICES.equals(role);
        if (isService) {
            request.addHeader(ServiceKeys.HEADER, TestTokens.SERVICE_KEY);
        }
        Authentication caller =
                role == null || isService
                        ? new AnonymousAuthenticationToken(
                                "key", "anonymous", AuthorityUtils.createAuthorityList("ANONYMOUS"))
                        : new TestingAuthenticationToken("caller", "token", authoritiesOf(role));
        var result = access.authorize(() -> caller, request);
        return result != null && result.isGranted();
    }

    private static String[] authoritiesOf(String role) {
        return switch (role) {
            case KEY -> new String[] {"ROLE_CELLAR", "ROLE_SUPPORT", "ROLE_ACCOUNTING"};
            case READING_KEY -> new String[] {"ROLE_ACCOUNTING"};
            default -> new String[] {"ROLE_CUSTOMER", "ROLE_" + role};
        };
    }

    @Configuration(proxyBeanMethods = false)
    @EnableWebSecurity
    static class WebSecurity {}
}
