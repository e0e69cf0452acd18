package com.winemall.order;

import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.orders.core.fulfilment.FulfilmentSettings;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Retention;
import com.winemall.settings.ShopUrl;
import com.winemall.settings.Trial;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.starter.database.pubsub.PostgresNotifications;
import com.winemall.starter.security.AccessRules;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.Supplier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({Retention.class, ShopUrl.class, Trial.class})
@Import({ColumnChoices.class, PostgresNotifications.class})
public class OrderApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(OrderApplication.class, arguments);
    }

    private static boolean isForAllOrders(HttpServletRequest request) {
        return request.getServletPath().equals("/api/orders")
                && "all".equals(request.getParameter("scope"));
    }

    @Bean
    Supplier<PaymentMode> paymentMode(CurrentSettings settings, Trial trial) {
        return settings.derive(
                shop -> new PaymentMode(shop.region().currency().getCurrencyCode(), trial.trial()));
    }

    @Bean
    Supplier<OrderSettings> orderSettings(
            CurrentSettings settings, PaymentSettings payments, Supplier<PaymentMode> mode) {
        payments.requireChargeable(settings.get().delivery().cost());
        return settings.derive(shop ->
                new OrderSettings(
                        OrderTimes.STANDARD,
                        shop.timesToPay(),
                        FulfilmentSettings.of(shop),
                        payments,
                        mode.get(),
                        shop.law(),
                        shop.vat()));
    }

    @Bean
    AccessRules accessRules() {
        return requests -> {
            requests.requestMatchers(OrderApplication::isForAllOrders)
                    .hasAnyRole("CELLAR", "SUPPORT", "ACCOUNTING");
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/orders/changes",
                                    "/api/orders/*/actions",
                                    "/api/orders/*/replacements",
                                    "/api/direct-payments",
                                    "/api/withdrawals"))
                    .hasAnyRole("CELLAR", "SUPPORT", "ACCOUNTING");
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/payments/differences",
                                    "/api/payments/disputes",
                                    "/api/payments/refunds",
                                    "/api/payments/second-payments",
                                    "/api/payments/statement",
                                    "/api/reports/**"))
                    .hasAnyRole("SUPPORT", "ACCOUNTING");
            requests.requestMatchers(
                            "/api/orders/*/readiness",
                            "/api/orders/*/collection",
                            "/api/orders/*/packing",
                            "/api/orders/*/shipment",
                            "/api/orders/*/delivery",
                            "/api/carriers",
                            "/api/shipments/imports/**",
                            "/api/pickups")
                    .hasRole("CELLAR");
            requests.requestMatchers(
                            HttpMethod.POST, "/api/orders/*/refunds", "/api/orders/*/replacements")
                    .hasRole("SUPPORT");
            requests.requestMatchers(
                            "/api/orders/*/deadline",
                            "/api/orders/*/money-entries/**",
                            "/api/orders/*/reinstatement")
                    .hasAnyRole("CELLAR", "SUPPORT");
            requests.requestMatchers(HttpMethod.PUT, "/api/customers/*/unpaid-limit")
                    .hasRole("ADMIN");
            requests.requestMatchers(HttpMethod.DELETE, "/api/customers/*/unpaid-limit")
                    .hasRole("ADMIN");
            requests.requestMatchers(
                            "/api/customers/**",
                            "/api/events/*/reviews",
                            "/api/events/*/related-entries",
                            "/api/events/*/exclusions/*",
                            "/api/orders/*/clearance")
                    .hasRole("SUPPORT");
            requests.requestMatchers("/api/today").hasAnyRole("CELLAR", "SUPPORT");
            // Staff and API keys share these calls with the order's customer.
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/orders/{id}",
                                    "/api/orders/*/box",
                                    "/api/orders/*/refunds",
                                    "/api/orders/*/withdrawals",
                                    "/api/stores"))
                    .authenticated();
            requests.requestMatchers(
                            "/api/orders/*/address",
                            "/api/orders/*/cancellation",
                            "/api/orders/*/quotes",
                            "/api/orders/*/way-to-pay")
                    .hasAnyRole("CUSTOMER", "CELLAR", "SUPPORT");
            requests.requestMatchers("/api/payments/disputes/**", "/api/payments/refunds/**")
                    .hasRole("SUPPORT");
            // The provider has no token; it signs its requests.
            requests.requestMatchers("/api/payments/notifications").permitAll();
            requests.requestMatchers("/api/withdrawals/*/receipt", "/api/withdrawals/*/refusal")
                    .hasAnyRole("CELLAR", "SUPPORT");
            requests.requestMatchers(
                            "/api/events/*/open",
                            "/api/events/*/close",
                            "/api/events/*/cancellation",
                            "/api/events/*/pause",
                            "/api/events/*/resume",
                            "/api/events/*/write-offs",
                            "/api/events/*/wishes/*/grant",
                            "/api/events/*/audit")
                    .hasRole("ADMIN");
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/events/*/entries",
                                    "/api/events/*/holders",
                                    "/api/events/*/winners",
                                    "/api/events/*/wishes"))
                    .hasRole("ADMIN");
            requests.requestMatchers(AccessRules.reading("/api/closure")).permitAll();
            requests.requestMatchers("/api/closure").hasRole("ADMIN");
            requests.requestMatchers("/api/settings/**", "/api/opening/**").hasRole("ADMIN");
            requests.requestMatchers("/api/allocations/me").hasRole("CUSTOMER");
            requests.requestMatchers("/api/allocations/**", "/api/events/*/allocations/**")
                    .hasRole("ADMIN");
            requests.requestMatchers(HttpMethod.POST, "/api/events").hasRole("ADMIN");
            requests.requestMatchers(HttpMethod.PATCH, "/api/events/*").hasRole("ADMIN");
            requests.requestMatchers(HttpMethod.DELETE, "/api/events/*").hasRole("ADMIN");
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/events",
                                    "/api/events/*",
                                    "/api/events/*/statistics",
                                    "/api/events/*/lots",
                                    "/api/events/*/admissions",
                                    "/api/events/*/outcomes",
                                    "/api/fulfilment"))
                    .permitAll();
        };
    }
}
