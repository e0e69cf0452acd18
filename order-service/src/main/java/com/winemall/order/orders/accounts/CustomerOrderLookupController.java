package com.winemall.order.orders.accounts;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.starter.clients.api.order.CustomerOrderLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.Set;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// The gateway has no route to this endpoint.
@RestController
class CustomerOrderLookupController implements CustomerOrderLookupApi {

    private final GuestOrderRepository guestOrders;
    private final BuyerRepository buyers;

    CustomerOrderLookupController(GuestOrderRepository guestOrders, BuyerRepository buyers) {
        this.buyers = buyers;
        this.guestOrders = guestOrders;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public Set<UUID> withOrders(Set<UUID> ids) {
        return guestOrders.customersWithOrders(ids);
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public Set<CustomerId> deleted(Set<CustomerId> ids) {
        return buyers.findDeleted(ids);
    }
}
