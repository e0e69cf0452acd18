package com.winemall.order.sales.release;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The stored requests of releases. Those of an allocation are part of its shares.
@Repository
public class AllocationRequestRepository {

    private static final String OF_RELEASE =
            """
            select id, (select offer_id from sale where sale.id = allocation_request.sale_id) as sale_id,
                   customer_id, quantity, requested_at, granted, order_id
            from allocation_request
            where sale_id = :release
            """;
    private static final RowMapper<AllocationRequest> ROW =
            RecordMapper.of(AllocationRequest.class);

    private static final SqlTable<AllocationRequest> DECIDED =
            SqlTable.of("allocation_request", "id", AllocationRequest.class)
                    .only("granted", "order_id")
                    .derive("considered", "boolean", _ -> true);

    private final JdbcClient jdbc;
    private final BuyerRepository buyers;

    AllocationRequestRepository(JdbcClient jdbc, BuyerRepository buyers) {
        this.jdbc = jdbc;
        this.buyers = buyers;
    }

    /// Returns whether the customer has an order of the release that has not ended.
    public boolean canRequest(SaleId release, CustomerId customer) {
        return jdbc.sql(
                        """
                        select exists (
                            select from sale_order
                            where sale_id = :release and customer_id = :customer
                              and quantity > 0 and not is_ended)
                        """)
                .param("release", release.value())
                .param("customer", customer.value())
                .query(Boolean.class)
                .single();
    }

    /// Stores a request. A second request changes the quantity of the first one, which keeps its
    /// place.
    ///
    /// @return false if the first one was granted
    public boolean put(AllocationRequest request) {
        int changed =
                jdbc.sql(
                                """
                                insert into allocation_request (id, sale_id, customer_id, quantity, requested_at)
                                values (:id, :release, :customer, :quantity, :at)
                                on conflict on constraint allocation_request_once_per_customer
                                do update set quantity = excluded.quantity where allocation_request.order_id is null
                                """)
                        .param("id", request.id())
                        .param("release", request.saleId().value())
                        .param("customer", request.customerId().value())
                        .param("quantity", request.quantity())
                        .param("at", utc(request.requestedAt()))
                        .update();
        return changed > 0;
    }

    /// Removes a request unless it was granted.
    public void remove(SaleId release, CustomerId customer) {
        jdbc.sql(
                        """
                        delete from allocation_request
                        where sale_id = :release and customer_id = :customer and order_id is null
                        """)
                .param("release", release.value())
                .param("customer", customer.value())
                .update();
    }

    public Optional<AllocationRequest> find(SaleId release, CustomerId customer) {
        return jdbc.sql(OF_RELEASE + "and customer_id = :customer")
                .param("release", release.value())
                .param("customer", customer.value())
                .query(ROW)
                .optional();
    }

    /// Lists the open requests and then the granted ones, each in the order in which they were
    /// made. The requests of former customers are left out.
    ///
    /// @param after the id of the request before the first one; null for the start
    public List<AllocationRequest> page(
            SaleId release, @Nullable UUID after, long offset, int size) {
        return ofPresentCustomers(
                        release,
                        """
                        and (:after::uuid is null or (order_id is not null, id) >
                             (select order_id is not null, id from allocation_request where id = :after::uuid))
                        order by order_id is not null, id
                        offset :offset limit :size
                        """)
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query(ROW)
                .list();
    }

    public long count(SaleId release) {
        return ofPresentCustomers(release, "").query((_, _) -> true).list().size();
    }

    /// Locks a request. Returns empty if there is no such request, or it belongs to a former
    /// customer.
    public Optional<AllocationRequest> lock(SaleId release, UUID id) {
        return ofPresentCustomers(release, "and id = :id for update")
                .param("id", id)
                .query(ROW)
                .optional();
    }

    public List<AllocationRequest> lockNext(SaleId release, int max) {
        return ofPresentCustomers(
                        release,
                        """
                        and order_id is null and not considered
                        and exists (select from sale_order
                                    where sale_order.sale_id = allocation_request.sale_id
                                      and sale_order.customer_id = allocation_request.customer_id
                                      and sale_order.quantity > 0 and not is_ended)
                        order by id
                        limit :max
                        for update
                        """)
                .param("max", max)
                .query(ROW)
                .list();
    }

    /// Selects the requests of a release without those of customers who have deleted their
    /// accounts.
    private JdbcClient.StatementSpec ofPresentCustomers(SaleId release, String conditions) {
        var customers =
                jdbc.sql("select customer_id from allocation_request where sale_id = :release")
                        .param("release", release.value())
                        .query(RecordMapper.of(CustomerId.class).rename("value", "customer_id"))
                        .list();
        return jdbc.sql(OF_RELEASE + "and customer_id <> all(:former::uuid[])\n" + conditions)
                .param("release", release.value())
                .param("former", texts(buyers.findDeleted(customers), CustomerId::value));
    }

    /// Stores requests that were decided, whether or not they got units. The release does not
    /// consider them again, so if the order for a request is rejected, only staff can grant that
    /// request again.
    public void storeDecided(List<AllocationRequest> requests) {
        DECIDED.update(jdbc, requests);
    }

    /// Reopens the requests that these orders were placed for, so that staff can grant them again.
    public void reopen(Collection<OrderId> orders) {
        jdbc.sql(
                        """
                        update allocation_request set granted = null, order_id = null
                        where order_id = any(:orders::uuid[])
                        """)
                .param("orders", texts(orders, OrderId::value))
                .update();
    }
}
