package com.winemall.notification.customer;

import com.winemall.audit.AuditFacts;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The read model of customers, which the audit of the whole shop compares with the users.
@Configuration(proxyBeanMethods = false)
class CustomerAudit {

    /// `PROFILE` has a hash that `UserAudit` of user-service computes in the same way.
    @Bean
    AuditFacts customerProfiles() {
        return new AuditFacts(
                "customers",
                """
                select id, version,
                       case when deleted then array['DELETION'] else array_remove(array[
                           'ACCOUNT',
                           'PROFILE ' || left(encode(sha256(convert_to(concat_ws(
                               ' ', email, name, lower(locale), groups, unconfirmed,
                               marketing_consent_at is not null), 'UTF8')), 'hex'), 16),
                           (select kind from email
                            where cause = customer.id::text and kind = 'BECAME_VIP' limit 1)], null)
                       end as items
                from customer
                where id > :after and (:all or id = any(:ids::uuid[]))
                order by id
                limit :limit
                """);
    }

    @Bean
    AuditFacts customersWithAddress() {
        return new AuditFacts(
                "customers-with-address",
                """
                select id, version, array['ACCOUNT'] as items
                from customer
                where id > :after and (:all or id = any(:ids::uuid[])) and not deleted
                order by id
                limit :limit
                """);
    }
}
