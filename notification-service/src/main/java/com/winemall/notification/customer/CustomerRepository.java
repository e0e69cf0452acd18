package com.winemall.notification.customer;

import static com.winemall.starter.database.jdbc.SqlArrays.booleans;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `customer`, which is this service's read model of the users.
@Repository
class CustomerRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    CustomerRepository(JdbcClient jdbc, Clock clock) {
        this.clock = clock;
        this.jdbc = jdbc;
    }

    /// Stores the customers whose versions are newer than the stored ones.
    ///
    /// @param customers each at most once
    Changed store(Collection<StoredCustomer> customers) {
        Set<CustomerId> reachable = new HashSet<>();
        Set<CustomerId> deleted = new HashSet<>();
        var now = clock.instant();
        // The date of a renewal stays as long as the consent is the same.
        jdbc.sql(
                        """
                        insert into customer (id, version, email, name, locale, deleted, groups,
                                              unclaimed, unconfirmed, marketing_consent_at,
                                              unsubscribe_token, consent_renewal_at, marketing_opted_out,
                                              minor, guest)
                        select id, version, email, name, locale, deleted, groups::uuid[],
                               unclaimed, unconfirmed, consent_at, token, renewal_at, opted_out, minor, guest
                        from unnest(:ids::uuid[], :versions::bigint[], :emails::text[],
                                    :names::text[], :locales::text[], :deleted::boolean[],
                                    :groups::text[], :unclaimed::boolean[], :unconfirmed::boolean[],
                                    :consents::timestamptz[], :tokens::text[],
                                    :renewals::timestamptz[], :optOuts::boolean[], :minors::boolean[],
                                    :guests::boolean[])
                             as changed (id, version, email, name, locale, deleted, groups,
                                         unclaimed, unconfirmed, consent_at, token, renewal_at, opted_out, minor,
                                         guest)
                        order by id
                        on conflict (id) do update
                        set version = excluded.version,
                            email = excluded.email,
                            name = excluded.name,
                            locale = excluded.locale,
                            deleted = excluded.deleted,
                            groups = excluded.groups,
                            unclaimed = excluded.unclaimed,
                            unconfirmed = excluded.unconfirmed,
                            marketing_consent_at = excluded.marketing_consent_at,
                            unsubscribe_token = excluded.unsubscribe_token,
                            marketing_opted_out = excluded.marketing_opted_out,
                            minor = excluded.minor,
                            guest = excluded.guest,
                            consent_renewal_at = case
                                when customer.marketing_consent_at = excluded.marketing_consent_at
                                then customer.consent_renewal_at
                                else excluded.consent_renewal_at end
                        where customer.version < excluded.version
                        returning id, deleted
                        """)
                .param("ids", texts(customers, StoredCustomer::id))
                .param("versions", longs(customers, StoredCustomer::version))
                .param("emails", texts(customers, StoredCustomer::email))
                .param("names", texts(customers, StoredCustomer::name))
                .param("locales", texts(customers, StoredCustomer::locale))
                .param("deleted", booleans(customers, StoredCustomer::isDeleted))
                .param("groups", texts(customers, CustomerRepository::groupsAsArray))
                .param(
                        "unclaimed",
                        booleans(customers, customer -> customer.accountState().unclaimed()))
                .param(
                        "unconfirmed",
                        booleans(customers, customer -> customer.accountState().unconfirmed()))
                .param("consents", ofConsent(customers, MarketingDecision::at))
                .param("optOuts", booleans(customers, StoredCustomer::hasOptedOut))
                .param("minors", booleans(customers, StoredCustomer::isMinor))
                .param("guests", booleans(customers, StoredCustomer::isGuest))
                .param("tokens", ofConsent(customers, MarketingDecision::unsubscribeToken))
                .param(
                        "renewals",
                        ofConsent(customers, consent -> ConsentRenewalJob.next(consent.at(), now)))
                .query(row -> {
                    var id = new CustomerId(row.getObject("id", UUID.class));
                    (row.getBoolean("deleted") ? deleted : reachable).add(id);
                });
        return new Changed(reachable, deleted);
    }

    private static String groupsAsArray(StoredCustomer customer) {
        return customer.accountState().groups().stream()
                .map(CustomerGroupId::toString)
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static @Nullable String[] ofConsent(
            Collection<StoredCustomer> customers, Function<MarketingDecision, Object> column) {
        return texts(
                customers,
                customer -> Optional.ofNullable(customer.consent()).map(column).orElse(null));
    }

    /// Returns those of the customers who have deleted their accounts.
    Set<CustomerId> findDeleted(Collection<CustomerId> customers) {
        return jdbc.sql("select id from customer where id = any(:ids::uuid[]) and deleted")
                .param("ids", texts(customers, id -> id))
                .query(RecordMapper.column(CustomerId.class))
                .set();
    }

    /// The customers whose versions were newer.
    record Changed(Set<CustomerId> reachable, Set<CustomerId> deleted) {}
}
