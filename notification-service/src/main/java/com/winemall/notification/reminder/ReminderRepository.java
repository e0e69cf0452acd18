package com.winemall.notification.reminder;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.notification.reminder.ReminderPlan.StoredReminder;
import com.winemall.notification.reminder.ReminderPlan.Subscriber;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.tokens.Grade;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The tables `tracked_release`, `release_reminder` and `pending_reminder`.
@Repository
public class ReminderRepository {

    /// The customers who want to be notified of a release. A restock notice counts only if the
    /// customer requested it. One that followed from an order that was out of stock would make the
    /// reminder marketing, which needs consent.
    private static final String SUBSCRIBERS =
            """
            (select distinct on (customer_id) customer_id, since, grade, requested, openings, wine
             from (select customer_id, since, grade, true as requested, openings, null::uuid as wine
                   from release_reminder
                   where release_id = :release
                   union all
                   select customer_id, since, 'STANDARD', false, null, product_id
                   from restock_subscription
                   where product_id = any(:wines::uuid[])
                     and state = 'SUBSCRIBED' and ordered_at is null)
                  as subscription
             order by customer_id, requested desc, since) as subscriber
            """;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final JdbcClient jdbc;

    ReminderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns whether any customer may be waiting to be notified of a release.
    boolean hasSubscribers() {
        return jdbc.sql(
                        """
                        select exists (select from tracked_release)
                            or exists (select from pending_reminder)
                            or exists (select from restock_subscription
                                       where state = 'SUBSCRIBED' and ordered_at is null)
                        """)
                .query(Boolean.class)
                .single();
    }

    /// Stores the present state of a release, and locks its row against other instances. Customers
    /// can still request reminders meanwhile.
    void track(SaleLookup saleLookup) {
        jdbc.sql(
                        """
                        insert into tracked_release (id, name, product_ids, last_opening, openings)
                        values (:id, :name, :wines::uuid[], :lastOpening, :openings::json)
                        on conflict (id) do update
                        set name = excluded.name, product_ids = excluded.product_ids,
                            last_opening = excluded.last_opening, openings = excluded.openings
                        """)
                .param("id", saleLookup.id().value())
                .param("name", saleLookup.name())
                .param("wines", texts(saleLookup.wines(), ProductId::value))
                .param("lastOpening", utc(saleLookup.lastOpening()))
                .param("openings", JSON.writeValueAsString(saleLookup.openings()))
                .update();
    }

    List<TrackedRelease> tracked() {
        return jdbc.sql("select id, name, product_ids as wines, last_opening from tracked_release")
                .query(RecordMapper.of(TrackedRelease.class))
                .list();
    }

    /// Deletes a release together with the requests for its reminder.
    void deleteRelease(SaleId release) {
        jdbc.sql("delete from tracked_release where id = :id")
                .param("id", release.value())
                .update();
    }

    /// Stores a customer's request. It replaces an earlier one.
    ///
    /// @return false if the release is not watched, or is known to have opened to all customers
    boolean request(SaleId release, CustomerId customer, Grade grade, Instant now) {
        return jdbc.sql(
                                """
                                        insert into release_reminder (release_id, customer_id, since, grade, openings)
                                        select id, :customer, :now, :grade, openings
                                        from tracked_release
                                        where id = :release and last_opening > :now
                                        for key share
                                        on conflict (release_id, customer_id) do update
                                        set since = excluded.since, grade = excluded.grade,
                                            openings = excluded.openings
                                """)
                        .param("release", release.value())
                        .param("customer", customer.value())
                        .param("grade", grade.name())
                        .param("now", utc(now))
                        .update()
                > 0;
    }

    /// Stores a request from a Kafka listener, which cannot look the release up.
    public void addPending(LinkRequest.ReminderRequested request) {
        jdbc.sql(
                        """
                        insert into pending_reminder (release_id, customer_id, since, grade)
                        values (:release, :customer, :since, :grade)
                        on conflict do nothing
                        """)
                .param("release", request.saleId().value())
                .param("customer", request.customerId().value())
                .param("since", utc(request.at()))
                .param("grade", Grade.valueOf(request.grade()).name())
                .update();
    }

    /// Turns the pending requests into reminders, and drops those for a release that has opened or
    /// is unknown. Call it after all current releases are tracked.
    void acceptPending() {
        jdbc.sql(
                        """
                        with pending as (delete from pending_reminder
                                         returning release_id, customer_id, since, grade)
                        insert into release_reminder (release_id, customer_id, since, grade, openings)
                        select id, customer_id, since, grade, openings
                        from pending join tracked_release on id = release_id
                        where last_opening > since
                        for key share of tracked_release
                        on conflict do nothing
                        """)
                .update();
    }

    void cancel(SaleId release, CustomerId customer) {
        jdbc.sql(
                        "delete from release_reminder where release_id = :release and customer_id = :customer")
                .param("release", release.value())
                .param("customer", customer.value())
                .update();
    }

    /// Returns the releases that a customer wants to be reminded of, the next one first.
    List<SaleId> requestedBy(CustomerId customer, Instant now) {
        return jdbc.sql(
                        """
                        select id
                        from release_reminder join tracked_release on id = release_id
                        where customer_id = :customer and last_opening > :now
                        order by last_opening, id
                        """)
                .param("customer", customer.value())
                .param("now", utc(now))
                .query(RecordMapper.column(SaleId.class))
                .list();
    }

    /// Deletes the requests of customers who have deleted their accounts.
    public void delete(Set<CustomerId> customers) {
        if (!customers.isEmpty()) {
            jdbc.sql(
                            """
                            with pending as (delete from pending_reminder
                                             where customer_id = any(:customers::uuid[]))
                            delete from release_reminder where customer_id = any(:customers::uuid[])
                            """)
                    .param("customers", texts(customers, id -> id))
                    .update();
        }
    }

    long countSubscribers(SaleId release, List<ProductId> wines) {
        return jdbc.sql("select count(*) from " + SUBSCRIBERS)
                .param("release", release.value())
                .param("wines", texts(wines, ProductId::value))
                .query(Long.class)
                .single();
    }

    List<Subscriber> subscribers(SaleId release, List<ProductId> wines) {
        return jdbc
                .sql(
                        """
                        select customer_id, since, grade, coalesce(groups, '{}') as groups, requested,
                               openings, wine
                        from %s left join customer on id = customer_id
                        """
                                .formatted(SUBSCRIBERS))
                .param("release", release.value())
                .param("wines", texts(wines, ProductId::value))
                .query(RecordMapper.of(SubscriberRow.class))
                .list()
                .stream()
                .map(SubscriberRow::toSubscriber)
                .toList();
    }

    List<StoredReminder> written(SaleId release) {
        return jdbc.sql(
                        """
                        select id, customer_id as customer, cause, created_at as at,
                               status in ('WAITING_FOR_ADDRESS', 'PENDING') as waiting,
                               status in ('SENDING', 'SENT', 'IN_DOUBT') as sent
                        from email
                        where cause between :prefix and :prefix || 'z' and kind = 'RELEASE_REMINDER'
                        order by created_at
                        """)
                .param("prefix", ReminderPlan.causePrefix(release))
                .query(RecordMapper.of(StoredReminder.class))
                .list();
    }

    /// @param openings the release's openings when the customer requested the reminder
    private record SubscriberRow(
            CustomerId customerId,
            Instant since,
            Grade grade,
            Set<UUID> groups,
            boolean requested,
            @Nullable List<SaleLookup.Opening> openings,
            @Nullable ProductId wine) {

        Subscriber toSubscriber() {
            var seen =
                    openings == null
                            ? null
                            : SaleLookup.openingAmong(openings, grade, groups, since).at();
            return new Subscriber(customerId, since, grade, groups, requested, seen, wine);
        }
    }

    /// A release as it was last seen.
    record TrackedRelease(SaleId id, String name, List<ProductId> wines, Instant lastOpening) {}
}
