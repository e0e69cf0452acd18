package com.winemall.notification.customer;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `customer`, which is this service's read model of the users.
@Repository
class CustomerRepository {

    private static final SqlTable<Row> TABLE = SqlTable.of("customer", "id", Row.class);

    /// The date of a renewal stays as long as the consent is the same.
    private static final String STORE =
            TABLE.upsert()
                            .replace(
                                    "excluded.consent_renewal_at",
                                    """
                                    case when customer.marketing_consent_at = excluded.marketing_consent_at
                                         then customer.consent_renewal_at
                                         else excluded.consent_renewal_at end
                                    """)
                    + " where customer.version < excluded.version returning id";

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
        var now = clock.instant();
        var rows =
                customers.stream()
                        .sorted(Comparator.comparing(StoredCustomer::id))
                        .map(it -> Row.of(it, now))
                        .toList();
        var stored =
                jdbc.sql(STORE)
                        .params(TABLE.parameters(rows))
                        .query(RecordMapper.column(CustomerId.class))
                        .set();
        var byDeletion =
                rows.stream()
                        .filter(it -> stored.contains(it.id))
                        .collect(partitioningBy(Row::deleted, mapping(Row::id, toSet())));
        return new Changed(
                byDeletion.getOrDefault(false, Set.of()), byDeletion.getOrDefault(true, Set.of()));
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

    private record Row(
            CustomerId id,
            long version,
            @Nullable String email,
            @Nullable String name,
            @Nullable String locale,
            boolean deleted,
            List<CustomerGroupId> groups,
            boolean unclaimed,
            boolean unconfirmed,
            boolean minor,
            boolean guest,
            boolean marketingOptedOut,
            @Nullable Instant marketingConsentAt,
            @Nullable String unsubscribeToken,
            @Nullable Instant consentRenewalAt) {

        static Row of(StoredCustomer customer, Instant now) {
            var state = customer.accountState();
            var decision = state.marketing();
            var consent = decision != null && decision.agreed() ? decision : null;
            return new Row(
                    customer.id(),
                    customer.version(),
                    customer.email(),
                    customer.name(),
                    customer.locale(),
                    customer.isDeleted(),
                    state.groups(),
                    state.unclaimed(),
                    state.unconfirmed(),
                    Boolean.TRUE.equals(state.minor()),
                    Boolean.TRUE.equals(state.guest()),
                    decision != null && consent == null,
                    consent == null ? null : consent.at(),
                    consent == null ? null : consent.unsubscribeToken(),
                    consent == null ? null : ConsentRenewalJob.next(consent.at(), now));
        }
    }
}
