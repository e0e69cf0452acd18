package com.winemall.order.sales.conflicts;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Rejects the decisions of staff about a sale that they have entered, and records all others about
/// a release, so that their makers cannot enter it afterwards. Each request that changes a sale or
/// one of its orders is a decision unless it is marked with [NoStaffDecision] or [CustomerAction],
/// so a new endpoint needs no code for this.
@Component
class ConflictOfInterestInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private static final String SALE = "/api/sales/{id}";
    private static final String ORDER = "/api/orders/{id}";
    private static final String CLEARANCE = ORDER + "/clearance";

    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final String DECISION = ConflictOfInterestInterceptor.class.getName();

    private final StaffDecisionRepository decisions;
    private final IdGenerator ids;

    ConflictOfInterestInterceptor(StaffDecisionRepository decisions, IdGenerator ids) {
        this.decisions = decisions;
        this.ids = ids;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this)
                .addPathPatterns(SALE + "/**", ORDER + "/**", "/repairs/orders/{id}/**");
    }

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (!READING.contains(request.getMethod())
                && handler instanceof HandlerMethod operation
                && !operation.hasMethodAnnotation(NoStaffDecision.class)) {
            Caller.currentStaff()
                    .ifPresent(staff ->
                            idIn(request).ifPresent(id -> check(request, operation, staff, id)));
        }
        return true;
    }

    private void check(HttpServletRequest request, HandlerMethod operation, Caller staff, UUID id) {
        var route =
                String.valueOf(
                        request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        if (route.startsWith(SALE)) {
            decide(request, staff, new SaleId(id));
            return;
        }
        decisions
                .openOrder(new OrderId(id))
                .ifPresent(order -> {
                    boolean isOwn = order.customerId().equals(staff.id());
                    // The buyer in a release has paid by then, and no longer counts as an entrant.
                    if (isOwn && route.equals(CLEARANCE)) {
                        throw conflict();
                    }
                    if (!isOwn || !operation.hasMethodAnnotation(CustomerAction.class)) {
                        decide(request, staff, order.offerId());
                    }
                });
    }

    /// The decision is recorded first, so that no entry can slip in while it is carried out.
    private void decide(HttpServletRequest request, Caller staff, SaleId offer) {
        var decision = ids.next();
        if (!decisions.add(decision, offer, staff.id())) {
            throw conflict();
        }
        request.setAttribute(DECISION, decision);
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request,
            HttpServletResponse response,
            Object handler,
            @Nullable Exception failure) {
        if (request.getAttribute(DECISION) instanceof UUID decision
                && HttpStatusCode.valueOf(response.getStatus()).is4xxClientError()) {
            decisions.remove(decision);
        }
    }

    /// Reads the id as Spring does for the controller, which rejects an invalid one.
    private static Optional<UUID> idIn(HttpServletRequest request) {
        try {
            return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE)
                                    instanceof Map<?, ?> variables
                            && variables.get("id") instanceof String id
                    ? Optional.of(UUID.fromString(id.trim()))
                    : Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static ProblemException conflict() {
        return new ProblemException(
                OrderProblem.CONFLICT_OF_INTEREST,
                "You have entered this sale; ask another member of staff to decide");
    }
}
