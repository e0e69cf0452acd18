package com.winemall.order.backoffice.stock;

import static java.util.stream.Collectors.groupingBy;

import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.DepartedUnits;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.clients.api.order.DepartureLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.List;
import org.springframework.web.bind.annotation.RestController;

/// This path has no route from outside.
@RestController
class DepartureLookupController implements DepartureLookupApi {

    private final OrderRepository orders;
    private final OrderChildRepository<Adjustment> adjustments;
    private final DepartureRepository repository;

    DepartureLookupController(
            OrderRepository orders,
            OrderChildRepository<Adjustment> adjustments,
            DepartureRepository repository) {
        this.orders = orders;
        this.adjustments = adjustments;
        this.repository = repository;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public List<Departure> departures(DepartureLookup body) {
        List<Departure> departures = new ArrayList<>(repository.writeOffsOfSales(body));
        var ids = repository.changedOrders(body);
        // The orders are read first, so that none has an adjustment that is not seen.
        var changed = orders.findAll(ids);
        var adjusted = adjustments.of(ids).stream().collect(groupingBy(Adjustment::orderId));
        for (var order : changed) {
            var departed = new DepartedUnits(order, adjusted.getOrDefault(order.id(), List.of()));
            boolean hasLeft = order.status().isDispatched();
            departed.at(body.at())
                    .forEach((wine, units) ->
                            departures.add(
                                    new Departure(
                                            order.id().value(), wine.value(), units, hasLeft)));
        }
        return departures;
    }
}
