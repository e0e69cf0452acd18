package com.winemall.order;

import com.winemall.order.orders.core.FulfilmentSettings;
import com.winemall.order.orders.core.OrderSettings;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.orders.core.PaymentMode;
import com.winemall.order.orders.core.PaymentSettings;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.Retention;
import com.winemall.settings.ShopCurrency;
import com.winemall.settings.ShopUrl;
import com.winemall.settings.Trial;
import com.winemall.starter.notifications.PostgresNotifications;
import com.winemall.starter.security.AccessRules;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;

@SpringBootApplication
@ConfigurationPropertiesScan
@EnableConfigurationProperties({ConsumerLaw.class, Retention.class, ShopUrl.class, Trial.class})
@Import(PostgresNotifications.class)
public class OrderApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(OrderApplication.class, arguments);
    }

    private static boolean isForAllOrders(HttpServletRequest request) {
        return request.getServletPath().equals("/api/orders")
                && "all".equals(request.getParameter("scope"));
    }

    @Bean
    PaymentMode paymentMode(ShopCurrency shop, Trial trial) {
        return new PaymentMode(shop.currency().getCurrencyCode(), trial.trial());
    }

    @Bean
    OrderSettings orderSettings(
            OrderTimes times,
            FulfilmentSettings fulfilment,
            PaymentSettings payments,
            PaymentMode mode,
            ConsumerLaw law) {
        return new OrderSettings(times, fulfilment, payments, mode, law.zone());
    }

    @Bean
    AccessRules accessRules() {
        return requests -> {
            requests.requestMatchers(OrderApplication::isForAllOrders)
                    .hasAnyRole("CELLAR", "SUPPORT");
            requests.requestMatchers(
                            "/api/orders/*/readiness",
                            "/api/orders/*/collection",
                            "/api/orders/*/packing",
                            "/api/orders/*/shipment",
                            "/api/orders/*/delivery",
                            "/api/carriers",
                            "/api/shipments/imports",
                            "/api/pickups")
                    .hasRole("CELLAR");
            requests.requestMatchers(HttpMethod.POST, "/api/orders/*/refunds").hasRole("SUPPORT");
            requests.requestMatchers(
                            "/api/customers/**", "/api/events/*/reviews", "/api/orders/*/clearance")
                    .hasRole("SUPPORT");
            requests.requestMatchers("/api/today").hasAnyRole("CELLAR", "SUPPORT");
            requests.requestMatchers(
                            "/api/payments/differences",
                            "/api/payments/disputes/**",
                            "/api/payments/refunds/**",
                            "/api/payments/statement")
                    .hasRole("SUPPORT");
            // The provider has no token; it signs its requests.
            requests.requestMatchers("/api/payments/notifications").permitAll();
            // The gateway calls these paths, and sends each customer's token inside the message.
            requests.requestMatchers("/batches/entries", "/live-feed").permitAll();
            requests.requestMatchers("/api/withdrawals", "/api/withdrawals/*/receipt")
                    .hasAnyRole("CELLAR", "SUPPORT");
            requests.requestMatchers(
                            "/api/events/*/open",
                            "/api/events/*/close",
                            "/api/events/*/cancellation",
                            "/api/events/*/pause",
                            "/api/events/*/resume",
                            "/api/events/*/wishes/*/grant",
                            "/api/events/*/audit")
                    .hasRole("ADMIN");
            requests.requestMatchers(
                            AccessRules.reading(
                                    "/api/events/*/entries",
                                    "/api/events/*/holders",
                                    "/api/events/*/wishes"))
                    .hasRole("ADMIN");
            requests.requestMatchers(AccessRules.reading("/api/closure")).permitAll();
            requests.requestMatchers("/api/closure").hasRole("ADMIN");
            requests.requestMatchers("/api/allocations/me").authenticated();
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
                                    "/api/events/*/admissions",
                                    "/api/fulfilment"))
                    .permitAll();
        };
    }
}
