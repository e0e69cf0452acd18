package com.winemall.starter.openapi;

import com.winemall.starter.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;

/// Logs each problem of the API that its operation does not declare, and leaves the response to the
/// next resolver. It logs at the level `DEBUG`, which the integration tests turn on; they fail on
/// each such line.
final class UndeclaredProblemLog implements HandlerExceptionResolver, Ordered {

    private static final Logger log = LoggerFactory.getLogger(UndeclaredProblemLog.class);

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request,
            HttpServletResponse response,
            @Nullable Object handler,
            Exception failure) {
        if (log.isDebugEnabled()
                && NestedExceptionUtils.getMostSpecificCause(failure)
                        instanceof ProblemException rejection
                && handler instanceof HandlerMethod method
                && request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE)
                        instanceof String path
                && path.startsWith("/api/")) {
            var problem = rejection.problem();
            var statusAndCode = problem.status() + " " + problem.code();
            if (!DeclaredProblems.COMMON.contains(statusAndCode)
                    && !DeclaredProblems.of(method, path).contains(statusAndCode)) {
                log.debug(
                        "undeclared problem code: {} {} {} ({})",
                        request.getMethod(),
                        path,
                        problem.code(),
                        problem.status());
            }
        }
        return null;
    }
}
