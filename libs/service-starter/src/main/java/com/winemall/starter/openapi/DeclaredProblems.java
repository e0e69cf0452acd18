package com.winemall.starter.openapi;

import com.winemall.starter.security.AccessRules;
import com.winemall.starter.security.age.AdultCheckInterceptor;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.tokens.Role;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.method.HandlerMethod;

/// Lists the problems that an operation can return, each as a status and a code.
final class DeclaredProblems {

    /// The gateway, the filters and Spring MVC can respond to any request with these.
    static final List<String> COMMON =
            List.of(
                    "400 INVALID_REQUEST",
                    "401 UNAUTHENTICATED",
                    "403 FORBIDDEN",
                    "405 METHOD_NOT_ALLOWED",
                    "406 NOT_ACCEPTABLE",
                    "408 REQUEST_TIMEOUT",
                    "413 PAYLOAD_TOO_LARGE",
                    "415 UNSUPPORTED_MEDIA_TYPE",
                    "429 TOO_MANY_REQUESTS",
                    "500 INTERNAL_ERROR",
                    "503 SERVICE_UNAVAILABLE");

    private static final Set<String> OPEN_TO_CUSTOMERS =
            Set.of(AccessRules.ANYONE, AccessRules.ANY_TOKEN, Role.CUSTOMER.name());

    private DeclaredProblems() {}

    /// Returns those besides [#COMMON]: the [ProblemCodes] of the method and of its annotations,
    /// and those that guard the catalogue.
    ///
    /// @param path the method's pattern, such as `/api/orders/{id}`
    static SortedSet<String> of(HandlerMethod handler, String path) {
        SortedSet<String> problems = new TreeSet<>();
        MergedAnnotations.from(handler.getMethod()).stream(ProblemCodes.class)
                .forEach(codes -> Collections.addAll(problems, codes.getStringArray("value")));
        if (AdultCheckInterceptor.guardsCatalogueAt(path)
                && !Collections.disjoint(AccessRules.rolesOf(handler), OPEN_TO_CUSTOMERS)) {
            problems.add("403 ADULT_CHECK_REQUIRED");
            if (!handler.hasMethodAnnotation(DeleteMapping.class)) {
                problems.add("409 SHOP_NOT_OPEN");
            }
        }
        return problems;
    }
}
