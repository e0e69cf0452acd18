package com.winemall.notification.announcement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.content.NoticeEmail.Announcement.AnnouncedSale;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The table `announced_sale`, and the times that the emails about these sales have named.
@Repository
class AnnouncedSaleRepository {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final JdbcClient jdbc;

    AnnouncedSaleRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records that emails with this content are being sent.
    void track(SaleId sale, NoticeEmail.Announcement content) {
        jdbc.sql(
                        """
                        insert into announced_sale (id, content, checked)
                        values (:id, :content::json, false)
                        on conflict (id) do update set checked = false
                        """)
                .param("id", sale.value())
                .param("content", JSON.writeValueAsString(content))
                .update();
    }

    List<SaleRevision> all() {
        return jdbc.sql("select id, moves from announced_sale")
                .query(RecordMapper.of(SaleRevision.class))
                .list();
    }

    Optional<TrackedSale> lock(SaleId sale) {
        return jdbc.sql(
                        "select content, moves, checked from announced_sale where id = :id for update")
                .param("id", sale.value())
                .query(RecordMapper.of(TrackedSale.class))
                .optional();
    }

    void store(TrackedSale tracked) {
        jdbc.sql(
                        """
                        update announced_sale
                        set content = :content::json, moves = :moves, checked = :checked
                        where id = :id
                        """)
                .param("id", tracked.sale().id().value())
                .param("content", JSON.writeValueAsString(tracked.content()))
                .param("moves", tracked.moves())
                .param("checked", tracked.checked())
                .update();
    }

    void delete(SaleId sale) {
        jdbc.sql("delete from announced_sale where id = :id").param("id", sale.value()).update();
    }

    /// Returns what the last announcement or correction that may have reached each customer says
    /// about the sale.
    List<NotifiedCustomer> notifiedCustomers(TrackedSale tracked) {
        return jdbc.sql(
                        """
                        select distinct on (customer_id) customer_id as customer, content -> 'sale' as sale
                        from email
                        where cause = any(array(
                                  select id || '/announcement' from announcement
                                  where draft ->> 'saleId' = :id
                                  union all
                                  select :id || '/correction/' || generate_series(0, :moves)))
                          and kind = 'ANNOUNCEMENT' and status in ('SENDING', 'SENT', 'IN_DOUBT')
                          and content ->> 'sale' is not null
                        order by customer_id, coalesce(sent_at, submitted_at) desc nulls first
                        """)
                .param("id", tracked.sale().id().toString())
                .param("moves", tracked.moves())
                .query(RecordMapper.of(NotifiedCustomer.class))
                .list();
    }

    /// @param moves how often the times of the sale had changed when it was listed
    record SaleRevision(SaleId id, int moves) {}

    /// @param content the email content, with the sale as last seen
    /// @param moves how often the times of the sale have changed
    /// @param checked false if emails may have been sent since the last comparison with the sale
    record TrackedSale(NoticeEmail.Announcement content, int moves, boolean checked) {

        AnnouncedSale sale() {
            return Objects.requireNonNull(content.sale());
        }

        /// Returns the cause of the corrections that name the present times.
        String cause() {
            return sale().id() + "/correction/" + moves;
        }
    }

    record NotifiedCustomer(CustomerId customer, AnnouncedSale sale) {}
}
