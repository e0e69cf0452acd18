package com.winemall.user;

import com.winemall.settings.ShopUrl;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.starter.security.AccessRules;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties(ShopUrl.class)
@Import(ColumnChoices.class)
public class UserApplication {

    private static final PathPatternRequestMatcher.Builder PATH =
            PathPatternRequestMatcher.withDefaults();
    private static final RequestMatcher PUBLIC =
            new OrRequestMatcher(
                    PATH.matcher(HttpMethod.POST, "/api/users"),
                    PATH.matcher(HttpMethod.POST, "/api/users/confirmations"),
                    AccessRules.reading("/api/login-providers"),
                    PATH.matcher("/api/advertising/unsubscribe"),
                    PATH.matcher("/api/auth/**"),
                    PATH.matcher("/api/session/**"),
                    PATH.matcher(HttpMethod.POST, "/auditor/token"),
                    PATH.matcher("/.well-known/**"));

    public static void main(String[] arguments) {
        SpringApplication.run(UserApplication.class, arguments);
    }

    @Bean
    AccessRules accessRules() {
        return requests ->
                requests.requestMatchers(PUBLIC)
                        .permitAll()
                        .requestMatchers(AccessRules.reading("/api/users"))
                        .hasAnyRole("CELLAR", "SUPPORT", "ACCOUNTING")
                        .requestMatchers("/api/staff/acceptances")
                        .hasRole("CUSTOMER")
                        .requestMatchers("/api/users/me/**", "/api/users/me")
                        .hasRole("CUSTOMER")
                        .requestMatchers("/api/users/imports/**")
                        .hasRole("ADMIN")
                        .requestMatchers(HttpMethod.DELETE, "/api/users/*")
                        .hasRole("ADMIN")
                        .requestMatchers("/api/users/lookups")
                        .hasAnyRole("SUPPORT", "ACCOUNTING")
                        .requestMatchers(
                                "/api/users/search", "/api/users/directory/**", "/api/users/*/*")
                        .hasRole("SUPPORT")
                        .requestMatchers(AccessRules.reading("/api/users/*"))
                        .authenticated()
                        .requestMatchers(AccessRules.reading("/api/customer-groups/**"))
                        .hasRole("SUPPORT")
                        .requestMatchers(
                                "/api/customer-groups/**",
                                "/api/keys/**",
                                "/api/staff/**",
                                "/api/opening/**",
                                "/local/**")
                        .hasRole("ADMIN");
    }

    /// Many clients send their access token with every request. An expired one must not prevent the
    /// request that would replace it.
    @Bean
    BearerTokenResolver bearerTokens() {
        var header = new DefaultBearerTokenResolver();
        return request -> PUBLIC.matches(request) ? null : header.resolve(request);
    }
}
