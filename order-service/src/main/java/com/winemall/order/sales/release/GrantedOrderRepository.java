package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The orders that were placed for the allocation requests of releases. They are placed after the
/// pool has closed, so its counters lack them.
@Repository
class GrantedOrderRepository {

    private final JdbcClient jdbc;

    GrantedOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<UnpaidGrant> unpaidOf(SaleId offer, CustomerId customer) {
        return jdbc.sql(
                        """
                        select product_id, granted_order.quantity, order_id
                        from sale
                        join allocation_request on sale_id = sale.id
                        join granted_order on granted_order.id = order_id
                        where offer_id = :offer and customer_id = :customer and is_unpaid
                        order by order_id
                        """)
                .param("offer", offer.value())
                .param("customer", customer.value())
                .query(RecordMapper.of(UnpaidGrant.class))
                .list();
    }

    GrantTotals totalsOf(SaleId item) {
        return jdbc.sql(
                        """
                        select coalesce(sum(granted_order.quantity) filter (where is_unpaid), 0) as unpaid,
                               coalesce(sum(granted_order.quantity) filter (where not is_unpaid), 0) as paid
                        from allocation_request
                        join granted_order on granted_order.id = order_id
                        where sale_id = :item and not is_ended
                        """)
                .param("item", item.value())
                .query(RecordMapper.of(GrantTotals.class))
                .single();
    }

    /// An unpaid order for an allocation request.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units in the order
    /// @param orderId the order ID
    record UnpaidGrant(ProductId productId, int quantity, OrderId orderId) {}

    /// The units that allocation requests were granted, excluding ended orders.
    ///
    /// @param unpaid the units in unpaid orders
    /// @param paid the units in paid orders
    record GrantTotals(long unpaid, long paid) {}
}
