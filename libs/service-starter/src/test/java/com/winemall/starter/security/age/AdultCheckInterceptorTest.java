package com.winemall.starter.security.age;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.law.AdultsOnly;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.handler.MappedInterceptor;
import org.springframework.web.util.ServletRequestPathUtils;

class AdultCheckInterceptorTest {

    @AfterEach
    void log_out() {
        SecurityContextHolder.clearContext();
    }

    @ParameterizedTest
    @CsvSource({
        "OFF,    POST, /api/orders,            customer, allowed",
        "ORDER,  POST, /api/orders,            customer, ADULT_CHECK_REQUIRED",
        "ORDER,  POST, /api/orders,            adult,    allowed",
        "ORDER,  POST, /api/orders,            staff,    ADULT_CHECK_REQUIRED",
        "ORDER,  GET,  /api/orders,            customer, allowed",
        "ORDER,  POST, /api/orders/1/payment,  customer, allowed",
        "ORDER,  GET,  /api/products,          stranger, allowed",
        "ACCESS, GET,  /api/products,          stranger, UNAUTHENTICATED",
        "ACCESS, GET,  /api/products/1,        customer, ADULT_CHECK_REQUIRED",
        "ACCESS, GET,  /api/sales,            customer, ADULT_CHECK_REQUIRED",
        "ACCESS, GET,  /api/coupon-campaigns,  adult,    allowed",
        "ACCESS, GET,  /api/products,          staff,    allowed",
        "ACCESS, POST, /api/orders,            customer, ADULT_CHECK_REQUIRED"
    })
    void users_whose_age_was_not_checked_are_rejected_as_configured(
            AdultsOnly setting, String method, String path, String caller, String outcome)
            throws Exception {
        logIn(caller);

        assertThat(outcome(setting, method, path)).isEqualTo(outcome);
    }

    private static void logIn(String caller) {
        if (!caller.equals("stranger")) {
            var token =
                    Jwt.withTokenValue("token")
                            .header("alg", "RS256")
                            .subject(UUID.randomUUID().toString())
                            .claim("adult", caller.equals("adult"))
                            .claim("roles", List.of(caller.equals("staff") ? "CELLAR" : "CUSTOMER"))
                            .build();
            SecurityContextHolder.getContext().setAuthentication(new JwtAuthenticationToken(token));
        }
    }

    private static String outcome(AdultsOnly setting, String method, String path) throws Exception {
        var registry = new Registry();
        AdultCheckInterceptor.register(registry, new AgeCheck(() -> setting));
        var request = new MockHttpServletRequest(method, path);
        ServletRequestPathUtils.parseAndCache(request);
        try {
            for (var interceptor : registry.all()) {
                if (interceptor.matches(request)) {
                    interceptor.preHandle(request, new MockHttpServletResponse(), path);
                }
            }
            return "allowed";
        } catch (ProblemException rejected) {
            return rejected.problem().code();
        }
    }

    private static final class Registry extends InterceptorRegistry {

        List<MappedInterceptor> all() {
            return getInterceptors().stream().map(MappedInterceptor.class::cast).toList();
        }
    }
}
