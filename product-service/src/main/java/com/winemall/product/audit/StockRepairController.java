package com.winemall.product.audit;

import com.winemall.audit.order.OrderTrace;
import com.winemall.audit.order.RestoreStock;
import com.winemall.audit.order.StockRepairApi;
import com.winemall.product.stock.RestoreStockHandler;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StockRepairController implements StockRepairApi {

    private final RestoreStockHandler handler;
    private final StockRepairRepository repository;

    StockRepairController(RestoreStockHandler handler, StockRepairRepository repository) {
        this.handler = handler;
        this.repository = repository;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
        return repository.trace(id);
    }

    @RolesAllowed("ADMIN")
    @Override
    public List<UUID> buyers(UUID id, @Nullable UUID saleId) {
        return repository.buyers(id, saleId);
    }

    @RolesAllowed("ADMIN")
    @Override
    public RestoreStock.Outcome restore(RestoreStock command, boolean preview) {
        return handler.handle(command, preview);
    }
}
