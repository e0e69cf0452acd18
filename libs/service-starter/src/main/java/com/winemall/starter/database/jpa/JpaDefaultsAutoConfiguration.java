package com.winemall.starter.database.jpa;

import jakarta.validation.Path;
import jakarta.validation.TraversableResolver;
import java.lang.annotation.ElementType;
import org.hibernate.validator.BaseHibernateValidatorConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.validation.autoconfigure.ValidationConfigurationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.SQLExceptionTranslator;

/// Keeps JPA from changing how the rest of a service behaves. It uses no class of JPA, and does not
/// start Hibernate.
@AutoConfiguration
public class JpaDefaultsAutoConfiguration {

    /// Spring Boot gives this bean to both Hibernate and `JdbcClient`.
    @Bean
    SQLExceptionTranslator sqlFailureTranslator() {
        return new SqlFailureTranslator();
    }

    /// If JPA is on the class path, the validator checks with Hibernate whether each field of each
    /// request is loaded. Requests are never entities, so that time is saved.
    @Bean
    ValidationConfigurationCustomizer validationWithoutJpa() {
        return configuration -> {
            configuration.traversableResolver(new AllFieldsAreLoaded());
            configuration.addProperty(
                    BaseHibernateValidatorConfiguration.ENABLE_TRAVERSABLE_RESOLVER_RESULT_CACHE,
                    "false");
        };
    }

    private static final class AllFieldsAreLoaded implements TraversableResolver {

        @Override
        public boolean isReachable(
                Object owner, Path.Node field, Class<?> root, Path path, ElementType kind) {
            return true;
        }

        @Override
        public boolean isCascadable(
                Object owner, Path.Node field, Class<?> root, Path path, ElementType kind) {
            return true;
        }
    }
}
