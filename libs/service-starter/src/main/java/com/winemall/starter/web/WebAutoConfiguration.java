package com.winemall.starter.web;

import com.winemall.settings.CurrentSettings;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Problem answers, the limit of request bodies, and the [Caller] of controllers.
@AutoConfiguration(before = ErrorMvcAutoConfiguration.class)
@EnableConfigurationProperties(WebAutoConfiguration.WebProperties.class)
@Import({
    BodyLimit.class,
    Drain.class,
    ProblemAdvice.class,
    ProblemAnswers.class,
    ProblemErrorController.class,
    StrictStrings.class
})
public class WebAutoConfiguration {

    @Bean
    AgeCheck ageCheck(CurrentSettings settings) {
        return new AgeCheck(() -> settings.get().age().adultCheck());
    }

    /// Registers the [Caller] parameter, the rules of [Patch] and [StrictBody], and the age check.
    /// It also removes the converter for YAML: springdoc brings a YAML library, and Spring would
    /// then accept request bodies in YAML.
    @Bean
    WebMvcConfigurer callersAndJsonOnly(AgeCheck age) {
        return new WebMvcConfigurer() {
            @Override
            public void configureMessageConverters(HttpMessageConverters.ServerBuilder builder) {
                builder.configureMessageConvertersList(converters ->
                        converters.removeIf(converter ->
                                converter
                                        .getSupportedMediaTypes()
                                        .contains(MediaType.APPLICATION_YAML)));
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

            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                AdultCheckInterceptor.register(registry, age);
            }
        };
    }

    /// @param drain how long requests are still served after SIGTERM: longer than load balancers
    ///   need to notice, and shorter than `spring.lifecycle.timeout-per-shutdown-phase`
    @ConfigurationProperties("winemall.web")
    record WebProperties(@DefaultValue("0s") Duration drain) {}
}
