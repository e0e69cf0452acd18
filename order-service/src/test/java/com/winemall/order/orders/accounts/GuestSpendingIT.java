package com.winemall.order.orders.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.orders.queries.BuyerRepository;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrderServiceTest
class GuestSpendingIT {

    @Test
    void a_guest_without_orders_leaves_the_ranking_of_buyers_in_the_transaction_of_the_claim(
            @Autowired JdbcClient jdbc,
            @Autowired BuyerRepository buyers,
            @Autowired TransactionOperations transaction) {
        var guest = new CustomerId(UUID.randomUUID());

        transaction.executeWithoutResult(_ -> {
            buyers.lockSpending();
            jdbc.sql("insert into customer_spending values (?, false, 1, now())")
                    .param(guest.value())
                    .update();
            buyers.updateSpendingOf(guest);
        });

        assertThat(
                        jdbc.sql("select spent from customer_spending where customer_id = ?")
                                .param(guest.value())
                                .query(Long.class)
                                .list())
                .isEmpty();
    }
}
