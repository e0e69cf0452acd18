package com.winemall.product;

import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.starter.security.AccessRules;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@ConfigurationPropertiesScan
@Import(ColumnChoices.class)
public class ProductApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(ProductApplication.class, arguments);
    }

    @Bean
    AccessRules accessRules() {
        return requests ->
                requests.requestMatchers(
                                "/api/products/stock/unclaimed",
                                "/api/products/stock-updates/**",
                                "/api/products/*/stock",
                                "/api/products/*/movements",
                                "/api/products/*/receipts",
                                "/api/products/*/corrections",
                                "/api/replenishments/**")
                        .hasRole("CELLAR")
                        .requestMatchers("/api/products/imports/**")
                        .hasRole("ADMIN")
                        .requestMatchers("/api/products/shortages")
                        .hasAnyRole("CELLAR", "SUPPORT")
                        .requestMatchers("/api/products/sku-lookups")
                        .hasAnyRole("CELLAR", "SUPPORT", "ACCOUNTING")
                        // The factory has no token; it signs its requests.
                        .requestMatchers("/api/factory/deliveries")
                        .permitAll()
                        .requestMatchers(
                                AccessRules.reading(
                                        "/api/products",
                                        "/api/products/*",
                                        "/api/products/*/photo/*"))
                        .permitAll()
                        .requestMatchers(
                                "/api/products",
                                "/api/products/*",
                                "/api/products/*/photo/**",
                                "/api/products/*/photos",
                                "/api/products/terms/**")
                        .hasRole("ADMIN");
    }
}
