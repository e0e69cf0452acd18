package com.winemall.starter.web.server;

import com.winemall.settings.http.ConnectionDrain;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemWriter;
import com.winemall.starter.web.input.Patch;
import com.winemall.starter.web.input.StrictBody;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Configures problem details, the request body size limit and the [Caller] argument.
@AutoConfiguration(before = ErrorMvcAutoConfiguration.class)
@Import({
    BodyLimitFilter.class,
    ConnectionDrain.class,
    ProblemAdvice.class,
    ProblemWriter.class,
    ProblemErrorController.class,
    StrictStringCustomizer.class
})
public class WebAutoConfiguration {

    /// Closes each connection with its response while the service drains.
    @Bean
    FilterRegistrationBean<Filter> drainFilter(ConnectionDrain drain) {
        var registration =
                new FilterRegistrationBean<Filter>((request, response, chain) -> {
                    if (drain.isDraining()) {
                        ((HttpServletResponse) response).setHeader(HttpHeaders.CONNECTION, "close");
                    }
                    chain.doFilter(request, response);
                });
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return registration;
    }

    /// Registers the [Caller] parameter, and the rules of [Patch] and [StrictBody]. It also removes
    /// the converters for YAML and CBOR: springdoc and webauthn4j bring their libraries, and Spring
    /// would then accept request bodies in these formats.
    @Bean
    WebMvcConfigurer callerAndJsonConfigurer() {
        return new WebMvcConfigurer() {
            @Override
            public void configureMessageConverters(HttpMessageConverters.ServerBuilder builder) {
                var excludedTypes = List.of(MediaType.APPLICATION_YAML, MediaType.APPLICATION_CBOR);
                builder.configureMessageConvertersList(converters ->
                        converters.removeIf(converter ->
                                !Collections.disjoint(
                                        converter.getSupportedMediaTypes(), excludedTypes)));
                builder.configureMessageConverters(converter -> {
                    if (converter instanceof JacksonJsonHttpMessageConverter json) {
                        Patch.register(json);
                        StrictBody.register(json);
                    }
                });
            }

            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new CallerArgumentResolver());
            }
        };
    }

    @Bean
    static BeanPostProcessor backOfficeBulkhead() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DataSource pool ? new BackOfficeBulkhead(pool) : bean;
            }
        };
    }
}
