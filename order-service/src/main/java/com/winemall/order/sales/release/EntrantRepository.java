package com.winemall.order.sales.release;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.live.EntrantLookup;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the entries of customers in all running releases. It reads PostgreSQL, which has each
/// entry before its customer is told of it. Each query begins with the few running pools, because
/// the tables are indexed by pool first.
@Repository
class EntrantRepository implements EntrantLookup {

    private final JdbcClient jdbc;

    EntrantRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The two conditions on `admission` each match a partial index.
    @Override
    public List<Entrant> findAmong(List<CustomerId> customers) {
        return jdbc.sql(
                        """
                        select person as customer_id, pool.pool_id as sale_id
                        from pool
                        cross join lateral (
                            select person from admission
                            where pool_id = pool.pool_id and person = any(:customers::uuid[])
                              and state in ('WAITLISTED', 'ADMITTED')
                            union
                            select person from admission
                            where pool_id = pool.pool_id and person = any(:customers::uuid[])
                              and number is not null and state = 'SOLD'
                            union
                            select person from lot
                            where pool_id = pool.pool_id and person = any(:customers::uuid[])
                              and state <> 'LEFT') as entered
                        where pool.state <> 'SETTLED'
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query(RecordMapper.of(Entrant.class))
                .list();
    }

    /// Returns the customer's places, the newest first.
    List<WaitlistPlace> waitlistsOf(CustomerId customer) {
        return jdbc.sql(
                        """
                        select offer_id as sale_id, sale.name, sale.product_id,
                               (select count(*) from admission ahead
                                where ahead.pool_id = own.pool_id and ahead.item = own.item
                                  and ahead.state = 'WAITLISTED' and ahead.ticket <= own.ticket
                               ) as position
                        from admission own
                        join pool_item using (pool_id, item)
                        join sale on sale.id = item_id
                        where pool_id = any(array(select pool_id from pool where state <> 'SETTLED'))
                          and person = :customer and own.state = 'WAITLISTED'
                        order by arrived_at desc, own.item
                        """)
                .param("customer", customer.value())
                .query(RecordMapper.of(WaitlistPlace.class))
                .list();
    }

    /// A customer's place on the waitlist for one wine of a release.
    ///
    /// @param saleId the sale ID
    /// @param name the sale name
    /// @param productId the product ID
    /// @param position the position on the waitlist, starting at 1
    record WaitlistPlace(SaleId saleId, String name, ProductId productId, long position) {}
}
