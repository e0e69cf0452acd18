package com.winemall.allinone;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.security.SecurityAutoConfiguration;
import com.winemall.starter.web.ProblemWriter;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.test.TestTokens;
import com.winemall.tokens.Role;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/// Checks the security filter for each operation of all services, for each kind of caller. No
/// service is started.
class EndpointRolesTest {

    private static final List<String> ROLES = Stream.of(Role.values()).map(Role::name).toList();

    /// Stands for an API key with all the roles that a key can have.
    private static final String KEY = "key";

    /// Stands for an API key with the role ACCOUNTING alone.
    private static final String READING_KEY = "reading key";

    /// The only calls of customers that a key may make. In each of them it acts as staff.
    private static final List<String> SHARED_WITH_KEYS =
            List.of(
                    // Its controller rejects a key, and tells it to add `scope=all`.
                    "GET /api/orders",
                    "GET /api/orders/{id}",
                    "PUT /api/orders/{id}/address",
                    "GET /api/orders/{id}/box",
                    "GET /api/orders/{id}/default-buyer",
                    "PUT /api/orders/{id}/billing-address",
                    "GET /api/orders/{id}/invoices",
                    "GET /api/invoices/{id}",
                    "GET /api/invoices/{id}/pdf",
                    "POST /api/orders/{id}/cancellation",
                    "POST /api/orders/{id}/quotes",
                    "GET /api/orders/{id}/refunds",
                    "GET /api/orders/{id}/timeline",
                    "PUT /api/orders/{id}/payment-method",
                    "GET /api/orders/{id}/withdrawals",
                    "GET /api/stores",
                    "PUT /api/users/{id}/guest-email",
                    "GET /api/users/{id}");

    /// The declared roles of calls such as `GET /api/sales/{id}` and `GET /api/orders?scope=all`.
    private static final Map<String, Set<String>> DECLARED = new TreeMap<>();

    private static final List<HandlerMethod> HANDLERS = new ArrayList<>();

    private static AuthorizationManager<HttpServletRequest> access;

    @BeforeAll
    static void buildTheRules() {
        new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(
                                WebMvcAutoConfiguration.class, SecurityAutoConfiguration.class))
                .withUserConfiguration(WebSecurity.class)
                .withInitializer(AllControllers::addTo)
                .withPropertyValues("winemall.tokens.keys=http://127.0.0.1:1/keys")
                .withPropertyValues(ServiceKeys.PROPERTY + "=" + TestTokens.SERVICE_KEY)
                .withBean(Clock.class, Clock::systemUTC)
                .withBean(ProblemWriter.class, () -> new ProblemWriter(JsonMapper.shared()))
                .run(context -> {
                    access =
                            context.getBean(SecurityFilterChain.class).getFilters().stream()
                                    .filter(AuthorizationFilter.class::isInstance)
                                    .map(AuthorizationFilter.class::cast)
                                    .findAny()
                                    .orElseThrow()
                                    .getAuthorizationManager();
                    context.getBean(RequestMappingHandlerMapping.class)
                            .getHandlerMethods()
                            .forEach(EndpointRolesTest::record);
                });
    }

    private static void record(RequestMappingInfo mapping, HandlerMethod handler) {
        HANDLERS.add(handler);
        var query =
                mapping.getParamsCondition().getExpressions().stream()
                        .map(it -> "?" + it)
                        .collect(joining());
        for (var method : mapping.getMethodsCondition().getMethods()) {
            for (var path : mapping.getPatternValues()) {
                DECLARED.put(method + " " + path + query, AccessRules.rolesOf(handler));
            }
        }
    }

    @Test
    void every_operation_states_who_may_call_it() {
        var alone = Set.of(AccessRules.ANYONE, AccessRules.ANY_TOKEN, AccessRules.SERVICE);

        assertThat(DECLARED)
                .containsKeys("POST /api/orders", "GET /api/orders?scope=all", "GET /audit/checks")
                .allSatisfy((call, roles) ->
                        assertThat(roles)
                                .as("@RolesAllowed or @PermitAll of %s", call)
                                .isNotEmpty()
                                .allMatch(role ->
                                        ROLES.contains(role)
                                                || role.equals("AUDITOR")
                                                || (roles.size() == 1 && alone.contains(role))));
    }

    /// This would fail if the rule of one operation hid that of another.
    @Test
    void every_endpoint_is_for_the_roles_that_its_operation_states() {
        DECLARED.forEach((call, roles) -> {
            boolean isPublic = roles.contains(AccessRules.ANYONE);
            boolean isForUsers =
                    isPublic || roles.contains(AccessRules.ANY_TOKEN) || roles.contains("CUSTOMER");
            boolean isForServices = roles.contains(AccessRules.SERVICE);
            // Spring serves HEAD wherever there is a GET.
            for (var target : List.of(call, call.replaceFirst("^GET", "HEAD"))) {
                assertThat(isAllowed(target, null)).as(target).isEqualTo(isPublic);
                assertThat(isAllowed(target, AccessRules.SERVICE))
                        .as("%s for a service", target)
                        .isEqualTo(isPublic || isForServices);
                for (var role : ROLES) {
                    assertThat(isAllowed(target, role))
                            .as("%s for %s", target, role)
                            .isEqualTo(
                                    isForUsers
                                            || roles.contains(role)
                                            || (role.equals("ADMIN") && !isForServices));
                }
            }
        });
    }

    @Test
    void customers_reach_only_public_keys_and_a_login_outside_the_api() {
        assertThat(DECLARED.keySet())
                .filteredOn(call -> !call.contains(" /api/") && isAllowed(call, "CUSTOMER"))
                .containsExactly("GET /.well-known/jwks.json", "POST /auditor/token");
    }

    @Test
    void an_api_key_makes_only_those_calls_of_customers_in_which_it_acts_as_staff() {
        assertThat(callsWithAToken())
                .filteredOn(call -> isAllowed(call, "CUSTOMER") && isAllowed(call, KEY))
                .containsExactlyInAnyOrderElementsOf(SHARED_WITH_KEYS);
    }

    @Test
    void a_key_of_accounting_changes_nothing_and_reads_no_emails() {
        assertThat(callsWithAToken())
                .filteredOn(call -> isAllowed(call, READING_KEY))
                .isNotEmpty()
                .allMatch(call -> call.matches("GET .*|POST .*lookups"))
                .noneMatch(call -> call.contains("notifications"));
    }

    /// Customers must not be able to fill the bulkhead, so their downloads stay outside.
    @Test
    void all_uploads_and_downloads_of_staff_are_heavy_work_and_none_of_customers() {
        var ofCustomers = Set.of(AccessRules.ANYONE, AccessRules.ANY_TOKEN, "CUSTOMER");

        assertThat(HANDLERS)
                .filteredOn(it -> Collections.disjoint(AccessRules.rolesOf(it), ofCustomers))
                .filteredOn(it ->
                        it.getMethod()
                                .toGenericString()
                                .matches(".*(StreamingResponseBody|\\(.*byte\\[]).*"))
                .isNotEmpty()
                .allMatch(it -> it.hasMethodAnnotation(HeavyWork.class));
        // The export of the wines shares its path with the public list, and checks the caller
        // itself.
        assertThat(HANDLERS)
                .filteredOn(it -> it.hasMethodAnnotation(HeavyWork.class))
                .filteredOn(it -> !Collections.disjoint(AccessRules.rolesOf(it), ofCustomers))
                .extracting(it -> it.getBeanType().getSimpleName())
                .containsExactly("ProductFileController");
    }

    private static Stream<String> callsWithAToken() {
        return DECLARED.keySet().stream().filter(call -> !isAllowed(call, null));
    }

    private static boolean isAllowed(String target, @Nullable String role) {
        var parts = target.replaceAll("\\{[^}]+}", "1").split("[ ?=]", -1);
        var request = new MockHttpServletRequest(parts[0], parts[1]);
        request.setServletPath(parts[1]);
        if (parts.length > 2) {
            request.setParameter(parts[2], parts[3]);
        }
        boolean isService = AccessRules.SERVICE.equals(role);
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
