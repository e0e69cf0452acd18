package com.winemall.orchestrator.audit.rules;

import com.winemall.orchestrator.audit.rules.Fact.Balance;
import com.winemall.orchestrator.audit.rules.Fact.LiveHold;
import com.winemall.orchestrator.audit.rules.Fact.LiveRedemption;
import com.winemall.orchestrator.audit.rules.Fact.OrderEmails;
import com.winemall.orchestrator.audit.rules.Fact.OrderFact;
import com.winemall.starter.clients.ShopService;
import java.util.List;
import java.util.UUID;

/// The lists of facts that other services publish, ordered by order id.
public enum FactSource {
    ORDERS(ShopService.ORDERS, "orders", OrderFact.class),
    BALANCES(ShopService.ORDERS, "balances", Balance.class),
    HOLDS(ShopService.PRODUCTS, "live-holds", LiveHold.class),
    COUPONS(ShopService.COUPONS, "live-redemptions", LiveRedemption.class),
    EMAILS(ShopService.NOTIFICATIONS, "order-emails", OrderEmails.class);

    private final ShopService service;
    private final String list;
    private final Class<? extends Fact> type;

    FactSource(ShopService service, String list, Class<? extends Fact> type) {
        this.service = service;
        this.list = list;
        this.type = type;
    }

    /// @throws org.springframework.web.client.RestClientException if the service does not respond
    public List<Fact> read(FactReader reader, FactFilter filter, UUID after) {
        return reader.page(new FactList(service, list), filter, after, type);
    }
}
