package com.winemall.starter.security;

import static org.springframework.security.config.Customizer.withDefaults;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemWriter;
import com.winemall.tokens.Role;
import com.winemall.tokens.TokenDecoder;
import com.winemall.tokens.TokenProperties;
import java.time.Clock;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtGrantedAuthoritiesConverter;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AuthenticationEntryPointFailureHandler;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/// Configures a service as a stateless OAuth 2.0 resource server that reports errors as problem
/// details.
@AutoConfiguration(
        before = {
            OAuth2ResourceServerAutoConfiguration.class,
            UserDetailsServiceAutoConfiguration.class
        })
@EnableConfigurationProperties(TokenProperties.class)
public class SecurityAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    JwtDecoder tokenDecoder(TokenProperties properties, Clock clock) {
        return new TokenDecoder(properties.keys(), clock);
    }

    @Bean
    ServiceKeys serviceKeys(Environment environment) {
        return new ServiceKeys(environment);
    }

    @Bean
    AccessRules accessRules(
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
        return new AccessRules(mappings.getHandlerMethods());
    }

    @Bean
    SecurityFilterChain bearerTokenFilterChain(
            HttpSecurity http,
            BearerTokenResolver tokens,
            ServiceKeys keys,
            AccessRules rules,
            ProblemWriter problemWriter) {
        var entryPoint = unauthenticated(problemWriter);
        var services = new ServiceKeyAuthorizer(keys);
        return http.csrf(AbstractHttpConfigurer::disable)
                // The gateway adds the other security headers.
                .headers(headers -> headers.defaultsDisabled().cacheControl(withDefaults()))
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .anonymous(anonymous -> {})
                .sessionManagement(
                        session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .authorizeHttpRequests(requests -> {
                    requests.requestMatchers("/actuator/alerts").access(services);
                    requests.requestMatchers("/actuator/**", "/v3/api-docs/**", "/error")
                            .permitAll();
                    rules.applyTo(requests, services);
                    // What is left belongs to no controller. It gets 404, or is the live feed.
                    requests.requestMatchers("/api/**").hasRole("CUSTOMER");
                    requests.anyRequest().access(services);
                })
                .oauth2ResourceServer(server ->
                        server.bearerTokenResolver(tokens)
                                .jwt(jwt -> jwt.jwtAuthenticationConverter(rolesConverter()))
                                .authenticationEntryPoint(entryPoint)
                                .withObjectPostProcessor(handlingFailuresWith(entryPoint)))
                .exceptionHandling(handling ->
                        handling.authenticationEntryPoint(entryPoint)
                                .accessDeniedHandler((request, response, _) ->
                                        problemWriter.write(
                                                request,
                                                response,
                                                CommonProblem.FORBIDDEN,
                                                "Your account does not have the role that this"
                                                        + " request needs")))
                .build();
    }

    @Bean
    @ConditionalOnMissingBean
    BearerTokenResolver bearerTokens() {
        return new HeaderTokenResolver();
    }

    @Bean
    RoleHierarchy roleHierarchy() {
        return RoleHierarchyImpl.withDefaultRolePrefix()
                .role(Role.ADMIN.name())
                .implies(Role.CELLAR.name(), Role.SUPPORT.name(), Role.ACCOUNTING.name())
                .build();
    }

    /// An observation for each security filter took longer than the filters themselves.
    @Bean
    SecurityObservationSettings securityObservationSettings() {
        return SecurityObservationSettings.noObservations();
    }

    /// Tomcat validates headers already. Doing it again, with regular expressions, took a tenth of
    /// the time of a request.
    @Bean
    HttpFirewall firewall() {
        var firewall = new StrictHttpFirewall();
        firewall.setAllowedHeaderNames(_ -> true);
        firewall.setAllowedHeaderValues(_ -> true);
        return firewall;
    }

    /// By default the filter rethrows an [AuthenticationServiceException], and the response would
    /// be 500 instead of 503.
    private static ObjectPostProcessor<BearerTokenAuthenticationFilter> handlingFailuresWith(
            AuthenticationEntryPoint entryPoint) {
        var handler = new AuthenticationEntryPointFailureHandler(entryPoint);
        handler.setRethrowAuthenticationServiceException(false);
        return new ObjectPostProcessor<>() {
            @Override
            public <O extends BearerTokenAuthenticationFilter> O postProcess(O filter) {
                filter.setAuthenticationFailureHandler(handler);
                return filter;
            }
        };
    }

    private static AuthenticationEntryPoint unauthenticated(ProblemWriter problemWriter) {
        return (request, response, failure) -> {
            if (failure instanceof AuthenticationServiceException) {
                problemWriter.write(
                        request,
                        response,
                        CommonProblem.SERVICE_UNAVAILABLE,
                        "Access tokens cannot be validated at the moment; try again");
            } else {
                response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
                problemWriter.write(
                        request,
                        response,
                        CommonProblem.UNAUTHENTICATED,
                        "The access token is missing, expired or invalid; log in again");
            }
        };
    }

    private static JwtAuthenticationConverter rolesConverter() {
        var roles = new JwtGrantedAuthoritiesConverter();
        roles.setAuthoritiesClaimName("roles");
        roles.setAuthorityPrefix("ROLE_");
        var converter = new JwtAuthenticationConverter();
        converter.setJwtGrantedAuthoritiesConverter(roles);
        return converter;
    }
}
