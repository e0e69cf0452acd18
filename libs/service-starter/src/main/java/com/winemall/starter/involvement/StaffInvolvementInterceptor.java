package com.winemall.starter.involvement;

import com.winemall.starter.web.Caller;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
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
/// code for it. A server error or a crash counts too, because the write may have been committed.
class StaffInvolvementInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final StaffInvolvement involvement;

    StaffInvolvementInterceptor(StaffInvolvement involvement) {
        this.involvement = involvement;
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
                && request.getDispatcherType() == DispatcherType.REQUEST
                && Caller.currentStaff().isPresent()) {
            involvement.reportAhead(subjectsOf(request).toList());
        }
        return true;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request,
            HttpServletResponse response,
            Object handler,
            @Nullable Exception failure) {
        if (!SAFE_METHODS.contains(request.getMethod())) {
            involvement.settle(HttpStatusCode.valueOf(response.getStatus()).is4xxClientError());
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
}
