package com.winemall.starter.security;

import com.winemall.settings.installation.ServiceKeys;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;

/// Allows a request if it carries one of the [ServiceKeys], whatever access token it has.
final class ServiceKeyAuthorizer implements AuthorizationManager<RequestAuthorizationContext> {

    private static final Logger log = LoggerFactory.getLogger(ServiceKeyAuthorizer.class);

    private final ServiceKeys keys;

    ServiceKeyAuthorizer(ServiceKeys keys) {
        this.keys = keys;
    }

    @Override
    public AuthorizationResult authorize(
            Supplier<? extends @Nullable Authentication> caller,
            RequestAuthorizationContext context) {
        var key = context.getRequest().getHeader(ServiceKeys.HEADER);
        boolean isService = key != null && keys.accepts(key);
        if (!isService) {
            log.atWarn()
                    .addKeyValue("path", context.getRequest().getRequestURI())
                    .addKeyValue("key", key == null ? "missing" : "unknown")
                    .log("request rejected: missing or invalid service key");
        }
        return new AuthorizationDecision(isService);
    }
}
