package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The contacts of former customers whom the shop may still owe money. If the provider cannot make
/// a refund, staff have to ask the customer where to pay it.
@Repository
class FormerContactRepository {

    /// A parcel whose delivery is not recorded within this time is taken to have arrived.
    private static final Duration TRANSIT_MAX = Duration.ofDays(30);

    private final JdbcClient jdbc;
    private final Clock clock;

    FormerContactRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    void add(List<CustomerDeleted> deletedAccounts) {
        jdbc.sql(
                        """
                        insert into former_customer (customer_id, deleted_at, email, name, locale)
                        select id, at, email, name, locale
                        from unnest(:ids::uuid[], :ats::timestamptz[], :emails::text[], :names::text[], :locales::text[])
                             as former (id, at, email, name, locale)
                        order by id
                        on conflict (customer_id) do nothing
                        """)
                .param("ids", texts(deletedAccounts, CustomerDeleted::customerId))
                .param("ats", texts(deletedAccounts, CustomerDeleted::at))
                .param("emails", ofContacts(deletedAccounts, Contact::email))
                .param("names", ofContacts(deletedAccounts, Contact::name))
                .param("locales", ofContacts(deletedAccounts, Contact::locale))
                .update();
    }

    private static @Nullable String[] ofContacts(
            List<CustomerDeleted> deletedAccounts, Function<Contact, String> field) {
        return texts(
                deletedAccounts, it -> it.contact() == null ? null : field.apply(it.contact()));
    }

    Optional<Contact> of(CustomerId customer) {
        return jdbc.sql(
                        "select email, name, locale from former_customer where customer_id = :id and email is not null")
                .param("id", customer.value())
                .query(Contact.class)
                .optional();
    }

    List<CustomerId> recentlyDeleted() {
        return jdbc.sql(
                        """
                        select customer_id from former_customer
                        where deleted_at > :now - interval '30 minutes'
                        """)
                .param("now", utc(clock.instant()))
                .query((row, _) -> new CustomerId(row.getObject(1, UUID.class)))
                .list();
    }

    /// Deletes the contacts of the customers who have all their wine and all their money. A refund
    /// that the provider has confirmed stays due for as long as the bank may still reject it.
    void deleteSettled() {
        jdbc.sql(
                        """
                        update former_customer set email = null, name = null, locale = null
                        where customer_id in (
                            select customer_id from former_customer as former
                            where email is not null and not exists (
                                select from customer_order as own
                                where own.customer_id = former.customer_id
                                  and (own.status in ('PAYING', 'PREPARING', 'READY')
                                       or own.status = 'NOTPAYED' and own.is_reopened
                                       or own.money_balance > 0
                                       or own.status = 'SHIPPING' and own.updated_at > :sentAfter
                                       or exists (select from payment
                                                  where order_id = own.id and status = 'RETURNING')
                                       or exists (select from withdrawal
                                                  where order_id = own.id and status = 'REQUESTED')
                                       or exists (select from refund
                                                  where order_id = own.id
                                                    and (state in ('FAILED', 'DUE') or due_at is not null))))
                            for update skip locked)
                        """)
                .param("sentAfter", utc(clock.instant().minus(TRANSIT_MAX)))
                .update();
    }
}
