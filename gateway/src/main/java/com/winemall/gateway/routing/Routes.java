package com.winemall.gateway.routing;

import static com.winemall.gateway.routing.TimeoutProfile.AUDIT;
import static com.winemall.gateway.routing.TimeoutProfile.CHECKOUT;
import static com.winemall.gateway.routing.TimeoutProfile.CREDENTIALS;
import static com.winemall.gateway.routing.TimeoutProfile.DOCUMENTS;
import static com.winemall.gateway.routing.TimeoutProfile.EXPORT;
import static com.winemall.gateway.routing.TimeoutProfile.HASHING;
import static com.winemall.gateway.routing.TimeoutProfile.LOGS;
import static com.winemall.gateway.routing.TimeoutProfile.OPERATIONS;
import static com.winemall.gateway.routing.TimeoutProfile.ORDINARY;
import static com.winemall.gateway.routing.TimeoutProfile.PAYMENT;
import static com.winemall.gateway.routing.TimeoutProfile.WAITING;
import static com.winemall.gateway.routing.TimeoutProfile.WEBHOOK;
import static com.winemall.gateway.routing.UpstreamService.COUPON_SERVICE;
import static com.winemall.gateway.routing.UpstreamService.NOTIFICATION_SERVICE;
import static com.winemall.gateway.routing.UpstreamService.ORDER_ORCHESTRATOR;
import static com.winemall.gateway.routing.UpstreamService.ORDER_SERVICE;
import static com.winemall.gateway.routing.UpstreamService.PRODUCT_SERVICE;
import static com.winemall.gateway.routing.UpstreamService.USER_SERVICE;

import java.util.function.Predicate;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.server.ServerWebExchange;

/// The routing table. The first match wins, and paths without a route are not exposed.
@Configuration(proxyBeanMethods = false)
class Routes {

    /// A route of its own, so that the metrics tell its responses apart.
    static final String UPTIME = "/api/uptime";

    private static final String SALE = "/api/sales/*";

    /// Only the routes under this path get the browser's cookies.
    private static final String SESSION = "/api/session";

    private static final String UNSUBSCRIBE = "/api/marketing/unsubscribe";

    /// Delivered emails link to this path. One-click unsubscribe allows no redirect (RFC 8058).
    private static final String UNSUBSCRIBE_ALIAS = "/api/advertising/unsubscribe";

    private final RoutingSettings settings;
    private final RouteLocatorBuilder.Builder routes;

    Routes(RoutingSettings settings, RouteLocatorBuilder builder) {
        this.settings = settings;
        this.routes = builder.routes();
    }

    @Bean
    RouteLocator routeLocator() {
        add(ORDER_ORCHESTRATOR, ORDINARY, "/api/orders/*/timeline");
        add(ORDER_SERVICE, CHECKOUT, "/api/orders/*/payment-sessions");
        add(
                ORDER_SERVICE,
                PAYMENT,
                "/api/orders/*/payment",
                "/api/orders/*/payment-*",
                "/api/orders/*/deadline",
                "/api/orders/*/payment-method",
                "/api/orders/*/money-entries/**",
                "/api/orders/*/reversal-hold",
                "/api/orders/*/reinstatement",
                "/api/orders/*/collection");
        add(ORDER_SERVICE, WEBHOOK, "/api/payments/notifications");
        add(ORDER_SERVICE, EXPORT, "/api/payments/statement", "/api/reports/**");
        add(ORDER_SERVICE, ORDINARY, "/api/payments/**");
        add(ORDER_SERVICE, EXPORT, "/api/invoices/archive");
        add(ORDER_SERVICE, ORDINARY, "/api/invoices/**", "/api/billing-addresses/latest");
        add(ORDER_SERVICE, WAITING, PreferWait::isIn, "/api/orders");
        add(ORDER_SERVICE, EXPORT, Routes::isForFile, "/api/orders");
        add(ORDER_SERVICE, EXPORT, "/api/orders/packing-list");
        add(ORDER_SERVICE, ORDINARY, "/api/orders/**", "/api/guest-orders/**", "/api/stores/**");
        add(
                ORDER_SERVICE,
                ORDINARY,
                "/api/checkout",
                "/api/fulfilment",
                "/api/pickups",
                "/api/offline-payments",
                "/api/returns/**",
                "/api/withdrawals/**",
                "/api/withdrawal-statements/**");
        add(ORDER_SERVICE, ORDINARY, "/api/addresses/**", "/api/carriers", "/api/holiday");
        add(ORDER_SERVICE, OPERATIONS, Routes::isPost, "/api/settings/pictures");
        add(ORDER_SERVICE, ORDINARY, "/api/settings/**");
        add(ORDER_SERVICE, OPERATIONS, "/api/shipments/imports/**");
        add(ORDER_SERVICE, EXPORT, "/api/bank-statements/**");
        add(ORDER_SERVICE, OPERATIONS, "/api/bank-transfers/**");
        add(ORDER_SERVICE, OPERATIONS, SALE + "/open", SALE + "/close");
        add(ORDER_SERVICE, OPERATIONS, SALE + "/pause", SALE + "/resume");
        add(ORDER_SERVICE, OPERATIONS, SALE + "/allocations/**", SALE + "/related-entries");
        add(NOTIFICATION_SERVICE, ORDINARY, SALE + "/reminder", "/api/release-reminders");
        add(NOTIFICATION_SERVICE, OPERATIONS, "/api/announcements/**", "/api/webhooks/**");
        add(ORDER_SERVICE, LOGS, SALE + "/lots", SALE + "/admissions", SALE + "/outcomes");
        add(ORDER_SERVICE, ORDINARY, "/api/sales/**", "/api/allocations/**");
        add(NOTIFICATION_SERVICE, ORDINARY, "/api/opening/email");
        add(USER_SERVICE, OPERATIONS, "/api/opening/identification");
        add(ORDER_SERVICE, OPERATIONS, "/api/opening/**");
        add(COUPON_SERVICE, ORDINARY, "/api/customers/*/claims");
        add(
                NOTIFICATION_SERVICE,
                ORDINARY,
                "/api/customers/*/release-reminders",
                "/api/customers/*/restock-subscriptions");
        add(ORDER_SERVICE, OPERATIONS, "/api/customers/directory");
        add(ORDER_SERVICE, ORDINARY, "/api/customers/**", "/api/today");
        add(NOTIFICATION_SERVICE, ORDINARY, "/api/products/*/restock-subscription");
        add(NOTIFICATION_SERVICE, ORDINARY, "/api/restock-subscriptions/**");
        add(NOTIFICATION_SERVICE, ORDINARY, "/api/notifications/**", "/api/ses/notifications");
        add(NOTIFICATION_SERVICE, ORDINARY, "/api/alerts");
        add(NOTIFICATION_SERVICE, ORDINARY, UPTIME);
        add(PRODUCT_SERVICE, EXPORT, Routes::isForFile, "/api/products");
        add(PRODUCT_SERVICE, EXPORT, Routes::isPost, "/api/products/imports/**");
        add(PRODUCT_SERVICE, EXPORT, "/api/products/stock-updates/files/**");
        add(PRODUCT_SERVICE, OPERATIONS, "/api/products/stock-updates");
        add(PRODUCT_SERVICE, OPERATIONS, Routes::isPut, "/api/products/*/photo");
        add(PRODUCT_SERVICE, OPERATIONS, Routes::isPost, "/api/products/*/photos");
        add(PRODUCT_SERVICE, ORDINARY, "/api/products/**", "/api/supplier/**");
        add(PRODUCT_SERVICE, EXPORT, Routes::isPost, "/api/price-changes/**");
        add(PRODUCT_SERVICE, ORDINARY, "/api/price-changes/**", "/api/replenishments/**");
        add(
                PRODUCT_SERVICE,
                ORDINARY,
                "/api/discount-rules/**",
                "/api/mixed-cases/**",
                "/api/price-quotes");
        add(COUPON_SERVICE, ORDINARY, "/api/coupon-campaigns/**", "/api/coupons/**");
        add(COUPON_SERVICE, ORDINARY, "/api/discount-codes/**");
        add(USER_SERVICE, HASHING, Routes::isPost, "/api/users", "/api/auth/login");
        add(USER_SERVICE, HASHING, Routes::isPost, SESSION, SESSION + "/link");
        add(
                USER_SERVICE,
                HASHING,
                Routes::isPut,
                "/api/auth/account-claims",
                "/api/auth/password-resets");
        add(USER_SERVICE, CREDENTIALS, "/api/auth/**");
        add(USER_SERVICE, CREDENTIALS, SESSION + "/**");
        add(USER_SERVICE, ORDINARY, "/api/login-providers", UNSUBSCRIBE);
        add(USER_SERVICE, ORDINARY, UNSUBSCRIBE_ALIAS);
        add(USER_SERVICE, EXPORT, "/api/users/imports/**", "/api/customer-groups/*/claim-links");
        add(USER_SERVICE, ORDINARY, "/api/keys/**");
        add(USER_SERVICE, OPERATIONS, "/api/customer-groups/**");
        add(USER_SERVICE, ORDINARY, "/api/users/**", "/api/staff/**", "/.well-known/jwks.json");
        add(
                ORDER_ORCHESTRATOR,
                OPERATIONS,
                "/api/sagas/**",
                "/api/dead-letters/**",
                "/api/databases/**");
        add(ORDER_ORCHESTRATOR, AUDIT, "/api/audit/**");
        for (var service : UpstreamService.values()) {
            add(service, DOCUMENTS, "/docs/api/" + service.label());
        }
        return routes.build();
    }

    private void add(UpstreamService service, TimeoutProfile profile, String... paths) {
        add(service, profile, _ -> true, paths);
    }

    private void add(
            UpstreamService service,
            TimeoutProfile profile,
            Predicate<ServerWebExchange> condition,
            String... paths) {
        routes.route(
                paths[0],
                route ->
                        route.path(paths)
                                .and()
                                .predicate(condition)
                                .filters(filters -> {
                                    filters.preserveHostHeader();
                                    if (!paths[0].startsWith(SESSION)) {
                                        filters.removeRequestHeader(HttpHeaders.COOKIE);
                                    }
                                    if (paths[0].equals(UNSUBSCRIBE_ALIAS)) {
                                        filters.setPath(UNSUBSCRIBE);
                                    }
                                    return profile == DOCUMENTS
                                            ? filters.setPath("/v3/api-docs")
                                            : filters;
                                })
                                .metadata(new Upstream(service, profile).metadata())
                                .uri(settings.services().address(service)));
    }

    private static boolean isForFile(ServerWebExchange exchange) {
        return exchange.getRequest().getHeaders().getOrEmpty(HttpHeaders.ACCEPT).stream()
                .anyMatch(types -> types.contains("text/csv") || types.contains("spreadsheetml"));
    }

    private static boolean isPost(ServerWebExchange exchange) {
        return exchange.getRequest().getMethod().equals(HttpMethod.POST);
    }

    private static boolean isPut(ServerWebExchange exchange) {
        return exchange.getRequest().getMethod().equals(HttpMethod.PUT);
    }
}
