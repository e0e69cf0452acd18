package com.winemall.orchestrator.audit;

import com.winemall.orchestrator.audit.Fact.LiveHold;
import com.winemall.orchestrator.audit.Fact.LiveRedemption;
import com.winemall.orchestrator.audit.Fact.OrderFact;
import com.winemall.orchestrator.audit.Fact.ToldCustomer;
import java.util.List;
import java.util.UUID;

/// The lists of facts that other services publish, ordered by order id.
enum Source {
    ORDERS("order-service", "/audit/orders", OrderFact[].class),
    HOLDS("product-service", "/audit/live-holds", LiveHold[].class),
    COUPONS("coupon-service", "/audit/live-redemptions", LiveRedemption[].class),
    MAILS("notification-service", "/audit/told-customers", ToldCustomer[].class);

    private final String service;
    private final String path;
    private final Class<? extends Fact[]> type;

    Source(String service, String path, Class<? extends Fact[]> type) {
        this.service = service;
        this.path = path;
        this.type = type;
    }

    /// @throws org.springframework.web.client.RestClientException if the service does not answer
    List<Fact> read(Services services, Selection selection, UUID after, String authorization) {
        return selection.page(
                after,
                query ->
                        List.<Fact>of(
                                services.get(service, path + "?" + query, authorization, type)));
    }
}
