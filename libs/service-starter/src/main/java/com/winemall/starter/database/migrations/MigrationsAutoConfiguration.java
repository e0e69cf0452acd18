package com.winemall.starter.database.migrations;

import com.winemall.starter.database.format1.Format1Conversion;
import com.winemall.starter.database.format1.Format1Wait;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;

/// Decides what Flyway does when the service starts.
@AutoConfiguration
@EnableConfigurationProperties(MigrationsAutoConfiguration.Settings.class)
public class MigrationsAutoConfiguration {

    @Bean
    FlywayMigrationStrategy migrationStrategy(Settings settings, Clock clock) {
        var awaitMax = settings.migrationsAwaitMax();
        return switch (settings.migrations()) {
            case RUN, ONLY -> settings.migratingStrategy();
            case AWAIT ->
                    new CheckedMigration(
                            new Format1Wait(awaitMax, clock),
                            new AwaitSchemaStrategy(awaitMax, clock));
        };
    }

    /// @param migrations whether this process migrates the schema
    /// @param migrationsAwaitMax the timeout of [Migrations#AWAIT]
    /// @param conversionConfirmed whether this process may convert a database of an earlier format
    @ConfigurationProperties("winemall")
    record Settings(
            @DefaultValue("run") Migrations migrations,
            @DefaultValue("5m") Duration migrationsAwaitMax,
            boolean conversionConfirmed) {

        FlywayMigrationStrategy migratingStrategy() {
            return new CheckedMigration(
                    new Format1Conversion(conversionConfirmed), OnlineMigration::migrate);
        }
    }
}
