package com.winemall.order.sales.conflicts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Enforces separation of duties between the staff who manage a release and its entrants. A user is
/// one or the other, whichever came first. Staff cannot enter a ballot at all (ADR 92).
@Repository
public class StaffDecisionRepository {

    private final JdbcClient jdbc;

    StaffDecisionRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records that a user is about to decide, unless the user is an entrant. A decision before the
    /// first entry is not recorded, because it treats all later entrants alike.
    ///
    /// An entrant of a release has a lot that is not drawn, a position on the waitlist, or an
    /// unpaid order. An entrant of a ballot has entered it before joining the staff.
    ///
    /// @param id the decision ID
    /// @return false if the user is an entrant
    public boolean add(UUID id, SaleId offer, CustomerId user) {
        return jdbc.sql(
                        """
                        with entrant as (%s),
                        added as (
                            insert into staff_decision (id, offer_id, customer_id)
                            select :id, :offer, :user
                            where not exists (select from entrant)
                              and (exists (select from lot where pool_id = :offer)
                                   or exists (select from admission where pool_id = :offer)))
                        select not exists (select from entrant)
                        """
                                .formatted(entriesIn(":offer")))
                .param("id", id)
                .param("offer", offer.value())
                .param("user", user.value())
                .query(Boolean.class)
                .single();
    }

    /// Deletes a decision that was rejected.
    public void remove(UUID id) {
        jdbc.sql("delete from staff_decision where id = ?").param(id).update();
    }

    public boolean hasDecided(SaleId release, CustomerId user) {
        return jdbc.sql(
                        "select exists (select from staff_decision where offer_id = ? and customer_id = ?)")
                .params(release.value(), user.value())
                .query(Boolean.class)
                .single();
    }

    /// Returns empty unless the order is of a sale, and its bottles can still go back to it.
    public Optional<OpenOrder> openOrder(OrderId id) {
        return jdbc.sql(
                        """
                        select offer_id, customer_id from sale_order
                        where id = ? and offer_id is not null and not is_ended and not has_left
                        limit 1
                        """)
                .param(id.value())
                .query(RecordMapper.of(OpenOrder.class))
                .optional();
    }

    /// Returns the sales that have not closed and in which the customer is an entrant or has an
    /// [open order][#openOrder]. Deleting the account would be a decision about each of them.
    public List<SaleId> runningSalesOf(CustomerId customer) {
        return jdbc.sql(
                        """
                        select running.offer_id
                        from (select distinct offer_id from sale where status <> 'CLOSED') as running
                        where exists (%s)
                           or exists (select from sale_order
                                      where offer_id = running.offer_id and customer_id = :user and not is_ended and not has_left)
                        order by running.offer_id
                        """
                                .formatted(entriesIn("running.offer_id")))
                .param("user", customer.value())
                .query((row, _) -> new SaleId(row.getObject(1, UUID.class)))
                .list();
    }

    /// Returns a query that has a row if `:user` is an entrant of the offer.
    ///
    /// @param offer an SQL expression for the offer ID
    private static String entriesIn(String offer) {
        return """
        select from ballot_entry where offer_id = %1$s and customer_id = :user and not withdrawn
        union all
        select from lot where pool_id = %1$s and person = :user and state = 'UNDRAWN'
        union all
        select from admission where pool_id = %1$s and person = :user and state in ('WAITLISTED', 'ADMITTED')
        """
                .formatted(offer);
    }

    public record OpenOrder(SaleId offerId, CustomerId customerId) {}
}
