package com.winemall.starter.clients;

import com.winemall.settings.installation.ServiceKeys;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.web.client.RestClient;

/// Provides [ServiceClientFactory] to the services that call others.
@AutoConfiguration
@EnableConfigurationProperties(ClientsAutoConfiguration.Addresses.class)
public class ClientsAutoConfiguration {

    @Bean
    @Lazy
    ServiceClientFactory serviceClients(
            Addresses addresses, ServiceKeys keys, RestClient.Builder http) {
        return new ServiceClientFactory(addresses::of, keys.sent(), http);
    }

    @ConfigurationProperties("winemall.services")
    record Addresses(
            Location userService,
            Location productService,
            Location orderService,
            Location couponService,
            Location orderOrchestrator,
            Location notificationService) {

        Instances of(ShopService service) {
            return switch (service) {
                case USERS -> userService.address();
                case PRODUCTS -> productService.address();
                case ORDERS -> orderService.address();
                case COUPONS -> couponService.address();
                case ORCHESTRATOR -> orderOrchestrator.address();
                case NOTIFICATIONS -> notificationService.address();
            };
        }
    }

    record Location(Instances address) {}
}
