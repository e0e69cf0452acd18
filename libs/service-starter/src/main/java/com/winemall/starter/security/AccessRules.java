package com.winemall.starter.security;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AuthorizeHttpRequestsConfigurer;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.condition.ParamsRequestCondition;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Role-based access control (RBAC). Turns the [RolesAllowed] or [PermitAll] of each controller
/// method into a rule of the security filter, which decides before the request's body is read (ADR
/// 43). A method without either annotation is denied by default.
///
/// A role is the name of a [com.winemall.tokens.Role], `AUDITOR`, [#ANY_TOKEN] or [#SERVICE]. The
/// last two stand alone. API keys lack the role `CUSTOMER`.
public final class AccessRules {

    /// What [#rolesOf] returns for a public operation.
    public static final String ANYONE = "ANYONE";

    /// Jakarta's name for every authenticated caller. It includes API keys and `ACCOUNTING`, so it
    /// is only for read-only operations whose controller distinguishes staff from the owner.
    public static final String ANY_TOKEN = "**";

    /// The gateway and the services, which send one of the
    /// [com.winemall.settings.installation.ServiceKeys].
    public static final String SERVICE = "SERVICE";

    /// The first matching rule decides, so the rules are in the order in which Spring MVC prefers
    /// their methods.
    private static final Comparator<Route> MOST_SPECIFIC_FIRST =
            Comparator.comparing(Route::path, PathPattern.SPECIFICITY_COMPARATOR)
                    .thenComparing(route -> route.params().isEmpty())
                    .thenComparing(Route::method);

    private final List<Rule> rules = new ArrayList<>();

    /// @throws IllegalStateException if two methods that differ only in their media types have
    ///   different roles
    AccessRules(Map<RequestMappingInfo, HandlerMethod> handlers) {
        Map<Route, Set<String>> roles = new LinkedHashMap<>();
        handlers.forEach((mapping, handler) ->
                routesOf(mapping)
                        .forEach(route -> {
                            var other = roles.put(route, rolesOf(handler));
                            if (other != null && !other.equals(roles.get(route))) {
                                throw new IllegalStateException(
                                        "the methods of " + route + " differ in their roles");
                            }
                        }));
        var routes =
                roles.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(MOST_SPECIFIC_FIRST))
                        .toList();
        for (var route : routes) {
            var method = route.getKey().method().asHttpMethod();
            add(route.getKey().matcher(method), route.getValue());
            if (method.equals(HttpMethod.GET)) {
                add(route.getKey().matcher(HttpMethod.HEAD), route.getValue());
            }
        }
        // Requests that reach these rules match no operation, so they can only get 405.
        routes.forEach(route -> add(route.getKey().matcher(null), route.getValue()));
    }

    /// Returns the roles that a controller method declares, which are none without an annotation.
    public static Set<String> rolesOf(HandlerMethod handler) {
        var allowed = handler.getMethodAnnotation(RolesAllowed.class);
        if (allowed != null) {
            return Set.of(allowed.value());
        }
        return handler.hasMethodAnnotation(PermitAll.class) ? Set.of(ANYONE) : Set.of();
    }

    /// Returns whether the request is for an operation with [PermitAll].
    public boolean isPublic(HttpServletRequest request) {
        return rules.stream()
                .filter(rule -> rule.requests().matches(request))
                .findFirst()
                .filter(rule -> rule.roles().contains(ANYONE))
                .isPresent();
    }

    void applyTo(
            AuthorizeHttpRequestsConfigurer<HttpSecurity>.AuthorizationManagerRequestMatcherRegistry
                    registry,
            ServiceKeyAuthorizer services) {
        for (var rule : rules) {
            var requests = registry.requestMatchers(rule.requests());
            switch (String.join(",", rule.roles())) {
                case "" -> requests.denyAll();
                case ANYONE -> requests.permitAll();
                case ANY_TOKEN -> requests.authenticated();
                case SERVICE -> requests.access(services);
                default -> requests.hasAnyRole(rule.roles().toArray(String[]::new));
            }
        }
    }

    private void add(RequestMatcher requests, Set<String> roles) {
        rules.add(new Rule(requests, roles));
    }

    /// A mapping that names no HTTP method handles all of them.
    private static Stream<Route> routesOf(RequestMappingInfo mapping) {
        var named = mapping.getMethodsCondition().getMethods();
        var methods = named.isEmpty() ? Set.of(RequestMethod.values()) : named;
        return mapping.getPatternValues().stream()
                .map(PathPatternParser.defaultInstance::parse)
                .flatMap(path ->
                        methods.stream()
                                .map(method ->
                                        new Route(method, path, mapping.getParamsCondition())));
    }

    private record Route(RequestMethod method, PathPattern path, ParamsRequestCondition params) {

        /// @param verb the HTTP method; null for all methods
        RequestMatcher matcher(@Nullable HttpMethod verb) {
            var paths =
                    PathPatternRequestMatcher.withDefaults().matcher(verb, path.getPatternString());
            return params.isEmpty()
                    ? paths
                    : request ->
                            paths.matches(request) && params.getMatchingCondition(request) != null;
        }
    }

    private record Rule(RequestMatcher requests, Set<String> roles) {}
}
