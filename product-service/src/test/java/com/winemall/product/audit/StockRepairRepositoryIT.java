package com.winemall.product.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.order.OrderTrace;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.product.ProductServiceTest;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@ProductServiceTest
class StockRepairRepositoryIT {

    @Test
    void an_order_is_traced_to_its_customer_and_lines(
            @Autowired StockCommandHandler handler, @Autowired StockRepairRepository repairs) {
        var line = new OrderLine(new ProductId(UUID.randomUUID()), 3);
        var reserve = StockCommands.reserve(new OrderId(UUID.randomUUID()), null, line);
        handler.handle(List.of(reserve));

        assertThat(repairs.trace(reserve.orderId().value()))
                .isEqualTo(new OrderTrace(reserve.customerId(), List.of(line), null));
    }
}
