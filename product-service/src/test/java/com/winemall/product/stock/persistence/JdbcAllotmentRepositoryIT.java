package com.winemall.product.stock.persistence;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.ProductServiceTest;
import com.winemall.product.stock.core.Allotment;
import com.winemall.product.stock.core.Allotment.Promise;
import com.winemall.product.stock.core.Allotment.State;
import com.winemall.product.stock.core.Allotment.Units;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionOperations;

@ProductServiceTest
class JdbcAllotmentRepositoryIT {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00.123456Z");

    @Test
    void an_allotment_in_any_state_is_read_as_it_was_last_stored(
            @Autowired JdbcAllotmentRepository allotments,
            @Autowired TransactionOperations transaction) {
        var wine = new ProductId(UUID.randomUUID());
        var units = new Units(wine, 90, 4_500, 2, 3, 4, 6, 5, new Promise(7, NOW));
        var open =
                allotment(
                        new State.Open(
                                new Units(wine, 100, 4_500, 0, 0, 0, 0, 0, Promise.NONE), 100));
        var stored =
                List.of(
                        new Allotment(
                                open.saleId(), open.commandId(), new State.Returned(units, 8)),
                        allotment(new State.Open(units, 9)),
                        allotment(new State.Rejected(12, 11)),
                        allotment(new State.Forgone()));

        var read =
                transaction.execute(status -> {
                    status.setRollbackOnly();
                    allotments.store(List.of(open), NOW);
                    allotments.store(stored, NOW);
                    return allotments.of(stored.stream().map(Allotment::saleId).collect(toSet()));
                });

        assertThat(read).containsExactlyInAnyOrderElementsOf(stored);
    }

    private static Allotment allotment(State state) {
        return new Allotment(new SaleId(UUID.randomUUID()), new CommandId("allot"), state);
    }
}
