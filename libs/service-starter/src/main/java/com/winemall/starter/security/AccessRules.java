package com.winemall.starter.security;

import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AuthorizeHttpRequestsConfigurer;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/// A bean of this type says which calls are public and which need a role of
/// [com.winemall.tokens.Role]. The first matching rule decides. Without one, a call under `/api`
/// needs the access token of a member, and any other call one of the
/// [com.winemall.settings.ServiceKeys].
///
/// API keys lack the role CUSTOMER. `authenticated()` admits them, too, and is for the reading
/// calls in which the controller tells staff from the owner.
@FunctionalInterface
public interface AccessRules {

    void apply(
            AuthorizeHttpRequestsConfigurer<HttpSecurity>.AuthorizationManagerRequestMatcherRegistry
                    requests);

    /// Matches GET and HEAD requests for these paths.
    static RequestMatcher reading(String... paths) {
        var matchers = PathPatternRequestMatcher.withDefaults();
        return new OrRequestMatcher(
                Stream.of(paths)
                        .flatMap(path ->
                                Stream.of(HttpMethod.GET, HttpMethod.HEAD)
                                        .map(method -> matchers.matcher(method, path)))
                        .toArray(RequestMatcher[]::new));
    }
}
