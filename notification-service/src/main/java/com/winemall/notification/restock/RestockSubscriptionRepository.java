package com.winemall.notification.restock;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.settings.language.Languages;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The tables `restock` (the last restock of each product) and `restock_subscription`. Rows are
/// locked in the order of product and customer.
@Repository
public class RestockSubscriptionRepository {

    /// The most subscriptions that one customer can have.
    private static final int SUBSCRIPTIONS_MAX = 1_000;

    private final JdbcClient jdbc;
    private final Clock clock;

    RestockSubscriptionRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Returns the last restock of each product, and blocks [storing][#store] new ones until the
    /// transaction ends. So a concurrent restock is either returned here, or sees the subscriptions
    /// that this transaction adds.
    Map<ProductId, StockReplenished> lockLastRestocks(Set<ProductId> products) {
        var ids = texts(products, id -> id);
        jdbc.sql(
                        """
                        insert into restock (product_id, version)
                        select product_id, 0
                        from unnest(:products::uuid[]) as lost (product_id)
                        order by product_id
                        on conflict (product_id) do nothing
                        """)
                .param("products", ids)
                .update();
        return jdbc
                .sql(
                        """
                        with locked as materialized (
                            select product_id, version, title, available, at
                            from restock
                            where product_id = any(:products::uuid[])
                            order by product_id
                            for share)
                        select product_id, version, title, available, at
                        from locked
                        where version > 0
                        """)
                .param("products", ids)
                .query(RecordMapper.of(StockReplenished.class))
                .list()
                .stream()
                .collect(Collectors.toMap(StockReplenished::productId, Function.identity()));
    }

    /// Stores restocks that are newer than the last one of their product.
    ///
    /// @param restocks the restocks, at most one per product
    /// @return the products of those that were newer
    Set<ProductId> store(Collection<StockReplenished> restocks) {
        return jdbc.sql(
                        """
                        insert into restock (product_id, version, title, available, at)
                        select product_id, version, title, available, at
                        from unnest(:products::uuid[], :versions::bigint[], :titles::jsonb[],
                                    :availables::integer[], :ats::timestamptz[])
                             as newest (product_id, version, title, available, at)
                        order by product_id
                        on conflict (product_id) do update
                        set version = excluded.version,
                            title = excluded.title,
                            available = excluded.available,
                            at = excluded.at
                        where restock.version < excluded.version
                        returning product_id
                        """)
                .param("products", texts(restocks, StockReplenished::productId))
                .param("versions", longs(restocks, StockReplenished::version))
                .param(
                        "titles",
                        texts(restocks, it -> JsonMapper.shared().writeValueAsString(it.title())))
                .param("availables", ints(restocks, StockReplenished::available))
                .param("ats", texts(restocks, StockReplenished::at))
                .query(RecordMapper.column(ProductId.class))
                .set();
    }

    /// The products that a customer is subscribed to, newest first.
    List<ProductId> of(CustomerId customer) {
        return jdbc.sql(
                        """
                        select product_id
                        from restock_subscription
                        where customer_id = :customer
                          and state = 'SUBSCRIBED'
                        order by since desc, product_id
                        """)
                .param("customer", customer.value())
                .query(RecordMapper.column(ProductId.class))
                .list();
    }

    /// Subscribes the customers, except those who are already subscribed, have opted out of this
    /// product or of marketing, or have deleted their accounts.
    ///
    /// @param restocked the losses of products that have come back since; an email is counted for
    ///   them
    /// @return new subscriptions for which an email was counted
    List<LostSale> subscribe(List<LostSale> losses, Set<LostSale> restocked) {
        return jdbc.sql(
                        """
                        with subscribed as (
                            insert into restock_subscription (
                                product_id, customer_id, state, ordered_at, emails, since)
                            select product_id, customer_id, 'SUBSCRIBED', min(ordered_at),
                                   max(emails), :now
                            from unnest(:products::uuid[], :customers::uuid[],
                                        :times::timestamptz[], :emails::integer[])
                                 as loss (product_id, customer_id, ordered_at, emails)
                            where not exists (select 1
                                              from customer c
                                              where c.id = loss.customer_id
                                                and (c.deleted or c.marketing_opted_out))
                            group by product_id, customer_id
                            order by product_id, customer_id
                            on conflict (product_id, customer_id) do nothing
                            returning product_id, customer_id, ordered_at, emails)
                        select product_id, customer_id, ordered_at
                        from subscribed
                        where emails > 0
                        """)
                .param("now", utc(clock.instant()))
                .param("products", texts(losses, LostSale::productId))
                .param("customers", texts(losses, LostSale::customerId))
                .param("times", texts(losses, LostSale::orderedAt))
                .param("emails", ints(losses, loss -> restocked.contains(loss) ? 1 : 0))
                .query(RecordMapper.of(LostSale.class))
                .list();
    }

    /// Deletes those of these new subscriptions whose first email was also their last one.
    void endExhausted(List<LostSale> notified, int emailsMax) {
        if (notified.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        delete from restock_subscription s
                        using unnest(:products::uuid[], :customers::uuid[]) as loss (product_id, customer_id)
                        where s.product_id = loss.product_id and s.customer_id = loss.customer_id
                          and s.emails >= :emailsMax
                        """)
                .param("products", texts(notified, LostSale::productId))
                .param("customers", texts(notified, LostSale::customerId))
                .param("emailsMax", emailsMax)
                .update();
    }

    /// Returns the next page of a product's subscribers and counts an email for each. A
    /// subscription that reaches its last email is deleted. Customers whose order was placed after
    /// the restock are left out, because they know that the wine is gone again. So are those who
    /// have opted out of marketing, unless they have requested the notice.
    ///
    /// @param after the last customer of the call before; null for the first call
    /// @return the customers to notify, by id; fewer than `max` if there are no more
    List<CustomerId> notify(
            StockReplenished restock, @Nullable CustomerId after, int max, int emailsMax) {
        return jdbc.sql(
                        """
                        with notified as materialized (
                            select customer_id
                            from restock_subscription
                            where product_id = :product
                              and state = 'SUBSCRIBED'
                              and coalesce(ordered_at <= :at, true)
                              and (ordered_at is null
                                   or not exists (select from customer c
                                                  where c.id = customer_id and c.marketing_opted_out))
                              and (:after::uuid is null or customer_id > :after)
                            order by customer_id
                            limit :max
                            for update),
                        counted as (
                            update restock_subscription s
                            set emails = emails + 1
                            from notified
                            where s.product_id = :product
                              and s.customer_id = notified.customer_id
                              and s.emails + 1 < :emailsMax),
                        ended as (
                            delete from restock_subscription s
                            using notified
                            where s.product_id = :product
                              and s.customer_id = notified.customer_id
                              and s.emails + 1 >= :emailsMax)
                        select customer_id from notified order by customer_id
                        """)
                .param("product", restock.productId().value())
                .param("at", utc(restock.at()))
                .param("after", after == null ? null : after.value())
                .param("max", max)
                .param("emailsMax", emailsMax)
                .query(RecordMapper.column(CustomerId.class))
                .list();
    }

    /// Deletes subscriptions to products that their customers have ordered.
    ///
    /// @param madeBefore a function that returns the time from which subscriptions stay, or null if
    ///   none stays
    void endOrdered(
            Collection<OrderCompleted> orders,
            Function<OrderCompleted, @Nullable Instant> madeBefore) {
        var lines =
                orders.stream()
                        .flatMap(order ->
                                order.lines().stream()
                                        .map(line ->
                                                new Ordered(
                                                        order.customerId(),
                                                        line.productId(),
                                                        madeBefore.apply(order))))
                        .toList();
        jdbc.sql(
                        """
                        with ordered as materialized (
                            select s.product_id, s.customer_id
                            from restock_subscription s
                            join unnest(:products::uuid[], :customers::uuid[], :times::timestamptz[])
                                as line (product_id, customer_id, made_before) using (product_id, customer_id)
                            where s.state = 'SUBSCRIBED' and coalesce(s.since < made_before, true)
                            order by s.product_id, s.customer_id
                            for update of s)
                        delete from restock_subscription s
                        using ordered
                        where s.product_id = ordered.product_id
                          and s.customer_id = ordered.customer_id
                        """)
                .param("products", texts(lines, Ordered::product))
                .param("customers", texts(lines, Ordered::customer))
                .param("times", texts(lines, Ordered::madeBefore))
                .update();
    }

    boolean isSubscribed(CustomerId customer, ProductId product) {
        return jdbc.sql(
                        """
                        select exists (select 1
                                       from restock_subscription
                                       where product_id = :product
                                         and customer_id = :customer
                                         and state = 'SUBSCRIBED')
                        """)
                .param("product", product.value())
                .param("customer", customer.value())
                .query(Boolean.class)
                .single();
    }

    /// Subscribes a customer who requests it, even after an opt-out. The product is not checked,
    /// because a subscription to an unknown product never leads to an email.
    ///
    /// @return false if the customer has too many subscriptions
    boolean subscribe(CustomerId customer, ProductId product) {
        return jdbc.sql(
                                """
                                insert into restock_subscription (
                                    product_id, customer_id, state, since)
                                select :product, :customer, 'SUBSCRIBED', :now
                                where (select count(*)
                                       from restock_subscription
                                       where customer_id = :customer
                                         and product_id <> :product
                                         and state = 'SUBSCRIBED')
                                      < :max
                                on conflict (product_id, customer_id) do update
                                set state = 'SUBSCRIBED',
                                    ordered_at = null,
                                    emails = 0,
                                    since = excluded.since
                                """)
                        .param("now", utc(clock.instant()))
                        .param("product", product.value())
                        .param("customer", customer.value())
                        .param("max", SUBSCRIPTIONS_MAX)
                        .update()
                > 0;
    }

    void unsubscribe(CustomerId customer, ProductId product) {
        jdbc.sql(
                        """
                        delete from restock_subscription
                        where product_id = :product
                          and customer_id = :customer
                          and state = 'SUBSCRIBED'
                        """)
                .param("product", product.value())
                .param("customer", customer.value())
                .update();
    }

    /// @return false if the customer had opted out before, or has deleted the account
    boolean optOut(CustomerId customer, ProductId product) {
        return jdbc.sql(
                                """
                                insert into restock_subscription (
                                    product_id, customer_id, state, since)
                                select :product, :customer, 'OPTED_OUT', :now
                                where not exists (select 1
                                                  from customer c
                                                  where c.id = :customer and c.deleted)
                                on conflict (product_id, customer_id) do update
                                set state = 'OPTED_OUT', ordered_at = null, since = excluded.since
                                where restock_subscription.state <> 'OPTED_OUT'
                                """)
                        .param("now", utc(clock.instant()))
                        .param("product", product.value())
                        .param("customer", customer.value())
                        .update()
                > 0;
    }

    /// Deletes everything about customers who have deleted their accounts.
    public void delete(Set<CustomerId> customers) {
        if (!customers.isEmpty()) {
            jdbc.sql(
                            """
                            delete from restock_subscription
                            where customer_id = any(:customers::uuid[])
                            """)
                    .param("customers", texts(customers, id -> id))
                    .update();
        }
    }

    /// Empty if the customer is unknown or has deleted the account.
    Optional<Language> languageOf(CustomerId customer) {
        return jdbc.sql("select locale from customer where id = :id and not deleted")
                .param("id", customer.value())
                .query(String.class)
                .optional()
                .map(Languages::closestTo);
    }

    private record Ordered(CustomerId customer, ProductId product, @Nullable Instant madeBefore) {}
}
