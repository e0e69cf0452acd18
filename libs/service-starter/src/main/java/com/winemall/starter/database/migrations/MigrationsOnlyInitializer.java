package com.winemall.starter.database.migrations;

import com.winemall.starter.database.migrations.MigrationsAutoConfiguration.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;

/// With [Migrations#ONLY] only the data source and Flyway are started. So the process needs none of
/// the secrets and addresses of the service.
final class MigrationsOnlyInitializer
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger(MigrationsOnlyInitializer.class);

    @Override
    public void initialize(ConfigurableApplicationContext service) {
        var environment = service.getEnvironment();
        var settings = Binder.get(environment).bindOrCreate("winemall", Settings.class);
        if (settings.migrations() != Migrations.ONLY) {
            return;
        }
        try (var migrating = new AnnotationConfigApplicationContext()) {
            migrating.setEnvironment(environment);
            migrating.register(Migrating.class);
            migrating.registerBean(FlywayMigrationStrategy.class, settings::migratingStrategy);
            migrating.refresh();
        }
        log.info("schema migrated");
        System.exit(0);
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class})
    static class Migrating {}
}
