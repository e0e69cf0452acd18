package com.winemall.order.fulfilment.address;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.Fulfilment;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The addresses in a customer's orders. There is no second copy to export or to delete.
@Repository
class EarlierAddresses {

    private static final int MAX = 10;

    private final JdbcClient jdbc;

    EarlierAddresses(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Each once, the last one used first.
    List<EarlierAddress> of(CustomerId customer) {
        return jdbc.sql(
                        """
                        select id, address, delivery_note
                        from (select distinct on (fulfilment -> 'address')
                                     id, fulfilment -> 'address' as address, delivery_note
                              from customer_order
                              where customer_id = :customer
                                and fulfilment ->> 'type' = 'DELIVERY'
                                and not address_forgotten
                              order by fulfilment -> 'address', id desc) as used
                        order by id desc
                        limit :max
                        """)
                .param("customer", customer.value())
                .param("max", MAX)
                .query((row, _) ->
                        new EarlierAddress(
                                new OrderId(row.getObject("id", UUID.class)),
                                JsonMapper.shared()
                                        .readValue(
                                                row.getString("address"), Fulfilment.Address.class),
                                row.getString("delivery_note")))
                .list();
    }

    /// The orders keep the address; no rule of theirs reads the mark.
    ///
    /// @return false if the customer has no such order with an address
    boolean forget(CustomerId customer, OrderId order) {
        return jdbc.sql(
                                """
                                update customer_order
                                set address_forgotten = true
                                where id in (
                                    select id
                                    from customer_order
                                    where customer_id = :customer
                                      and fulfilment -> 'address' = (
                                          select fulfilment -> 'address'
                                          from customer_order
                                          where id = :order and customer_id = :customer
                                            and fulfilment ->> 'type' = 'DELIVERY')
                                    order by id
                                    for update)
                                """)
                        .param("customer", customer.value())
                        .param("order", order.value())
                        .update()
                > 0;
    }

    /// @param id of the last order that has it
    /// @param note to the courier, in that order
    record EarlierAddress(OrderId id, Fulfilment.Address address, @Nullable String note) {}
}
