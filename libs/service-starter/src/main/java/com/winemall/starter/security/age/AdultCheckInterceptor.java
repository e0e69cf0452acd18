package com.winemall.starter.security.age;

import com.winemall.settings.http.CataloguePaths;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.starter.web.Caller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;

/// Applies the [AgeCheck] to the paths of all services that need it. Entries to sales are not
/// listed here, because they also arrive in batches. order-service checks them in the code that
/// single and batched entries share.
public final class AdultCheckInterceptor implements HandlerInterceptor {

    private static final String ORDERING = "/api/orders";

    private final AgeCheck age;
    private final boolean forOrdering;

    private AdultCheckInterceptor(AgeCheck age, boolean forOrdering) {
        this.age = age;
        this.forOrdering = forOrdering;
    }

    /// Returns whether a customer's request for this path needs proof of age while the adult check
    /// is `ACCESS`.
    public static boolean guardsCatalogueAt(String path) {
        return CataloguePaths.PATTERNS.stream()
                .anyMatch(pattern -> new AntPathMatcher().match(pattern, path));
    }

    static void register(InterceptorRegistry registry, AgeCheck age) {
        registry.addInterceptor(new AdultCheckInterceptor(age, true)).addPathPatterns(ORDERING);
        registry.addInterceptor(new AdultCheckInterceptor(age, false))
                .addPathPatterns(CataloguePaths.PATTERNS);
    }

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler) {
        var adultCheck = age.adultCheck().get();
        if (!forOrdering && adultCheck == AdultsOnly.ACCESS) {
            age.requireForCatalogue(Caller.current());
        } else if (forOrdering
                && adultCheck != AdultsOnly.OFF
                && request.getMethod().equals("POST")) {
            age.requireForOrdering(Caller.current());
        }
        return true;
    }
}
