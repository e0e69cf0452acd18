package com.winemall.starter.involvement;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.starter.web.Caller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Reports each staff write whose route names an order or a customer, so a new endpoint needs no
/// code for it. A server error counts too, because the write may have been committed.
class StaffInvolvementInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");
    private static final String PENDING = StaffInvolvementInterceptor.class.getName();

    private final StaffInvolvement.Sink sink;
    private final Clock clock;

    StaffInvolvementInterceptor(StaffInvolvement.Sink sink, Clock clock) {
        this.sink = sink;
        this.clock = clock;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/api/**", "/repairs/orders/**");
    }

    /// The write counts from its start, because it may itself cause the outcome.
    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (!SAFE_METHODS.contains(request.getMethod())
                && handler instanceof HandlerMethod operation
                && !operation.hasMethodAnnotation(NoStaffInvolvement.class)
                && request.getAttribute(PENDING) == null
                && Caller.currentStaff().isPresent()) {
            var now = clock.instant();
            request.setAttribute(
                    PENDING,
                    new Pending(
                            subjectsOf(request).map(it -> new StaffInvolved(it, now)).toList()));
        }
        return true;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request,
            HttpServletResponse response,
            Object handler,
            @Nullable Exception failure) {
        if (request.getAttribute(PENDING) instanceof Pending(var all)
                && !HttpStatusCode.valueOf(response.getStatus()).is4xxClientError()) {
            var unreported =
                    all.stream()
                            .filter(it ->
                                    request.getAttribute(
                                                    StaffInvolvement.reportedAttribute(
                                                            it.subjectId()))
                                            == null)
                            .toList();
            if (!unreported.isEmpty()) {
                sink.add(unreported);
            }
        }
    }

    private static Stream<UUID> subjectsOf(HttpServletRequest request) {
        var route =
                String.valueOf(
                        request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE)
                        instanceof Map<?, ?> variables
                ? StaffInvolvement.subjectVariablesOf(route).stream()
                        .flatMap(it ->
                                StaffInvolvement.subjectOf(String.valueOf(variables.get(it)))
                                        .stream())
                : Stream.empty();
    }

    private record Pending(List<StaffInvolved> reports) {}
}
