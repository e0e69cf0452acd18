package com.winemall.simulators.supplier;

import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.IdempotencyKeys;
import com.winemall.simulators.web.InvalidParameterException;
import com.winemall.simulators.web.Problems;
import com.winemall.simulators.web.SettingsChange;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/// The behaviour applies to new orders only.
@RestController
class ProductionOrderController {

    private final ProductionOrderRepository orders;
    private final ProductionJob production;
    private final FaultInjector faultInjector;
    private final SettingsChange change;
    private final Clock clock;

    ProductionOrderController(
            ProductionOrderRepository orders,
            ProductionJob production,
            FaultInjector faultInjector,
            SettingsChange change,
            Clock clock) {
        this.orders = orders;
        this.production = production;
        this.faultInjector = faultInjector;
        this.change = change;
        this.clock = clock;
    }

    record OrderRequest(UUID productId, int quantity, @Nullable String reference) {

        private static final int QUANTITY_MAX = 1_000_000;
        private static final int REFERENCE_LENGTH_MAX = 255;

        OrderRequest {
            InvalidParameterException.unless(productId != null, "productId", "is missing");
            InvalidParameterException.unless(
                    quantity >= 1 && quantity <= QUANTITY_MAX,
                    "quantity",
                    "must be from 1 to " + QUANTITY_MAX);
            InvalidParameterException.unless(
                    reference == null || reference.length() <= REFERENCE_LENGTH_MAX,
                    "reference",
                    "must not be longer than " + REFERENCE_LENGTH_MAX + " characters");
        }
    }

    @PostMapping("/production-orders")
    ResponseEntity<ProductionOrder> order(
            @RequestHeader(IdempotencyKeys.HEADER) String key, @RequestBody OrderRequest request) {
        faultInjector.apply();
        IdempotencyKeys.checkKey(key);
        var order =
                orders.accept(
                        key,
                        ProductionOrder.accepted(
                                request.productId(),
                                request.quantity(),
                                request.reference(),
                                clock.instant()));
        production.start(order);
        return ResponseEntity.created(URI.create("/production-orders/" + order.id())).body(order);
    }

    @GetMapping("/production-orders")
    List<ProductionOrder> newestFirst() {
        return orders.newestFirst();
    }

    @GetMapping("/production-orders/{id}")
    ProductionOrder order(@PathVariable String id) {
        return orders.find(id)
                .orElseThrow(() -> Problems.notFound("There is no such production order"));
    }

    @GetMapping("/production")
    ProductionSettings settings() {
        return production.settings();
    }

    @PutMapping("/production")
    ProductionSettings change(@RequestBody Map<String, Object> fields) {
        return production.change(settings -> change.apply(settings, fields));
    }
}
