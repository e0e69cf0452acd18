package com.winemall.starter.security.age;

import com.winemall.settings.CurrentSettings;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Provides the [AgeCheck], and applies it to the paths that need it.
@AutoConfiguration
public class AgeAutoConfiguration {

    @Bean
    AgeCheck ageCheck(CurrentSettings settings) {
        return new AgeCheck(() -> settings.get().age().adultCheck());
    }

    @Bean
    WebMvcConfigurer ageCheckConfigurer(AgeCheck age) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                AdultCheckInterceptor.register(registry, age);
            }
        };
    }
}
