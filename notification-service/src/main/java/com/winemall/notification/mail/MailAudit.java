package com.winemall.notification.mail;

import com.winemall.audit.AuditFacts;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What the audit checks in the tables of this service.
@Configuration(proxyBeanMethods = false)
class MailAudit {

    @Bean
    Invariant oneMailForEachCause() {
        return new Invariant(
                AuditRule.MAIL_IS_SENT_ONCE,
                """
                select m.id, m.id || ' was sent ' || m.sent_count || ' times'
                from mail m
                where m.sent_count > 1
                  and m.sent_count > 1 + (select count(*)
                                          from mail_resend r
                                          where r.mail_id = m.id)
                """);
    }

    @Bean
    Invariant leasesEnd() {
        return new Invariant(
                AuditRule.MAIL_LEASE_ENDS,
                """
                select id, id || ' since ' || due_at
                from mail
                where status = 'SENDING' and due_at < now() - :grace::interval
                """);
    }

    @Bean
    Invariant knownAddressesAreUsed() {
        return new Invariant(
                AuditRule.KNOWN_ADDRESS_IS_USED,
                """
                select m.id, m.id || ' since ' || m.due_at
                from mail m
                join customer c on c.id = m.customer_id
                where m.status = 'WAITING_FOR_ADDRESS' and m.due_at < :now - :grace::interval
                """);
    }

    @Bean
    Invariant failuresHaveReasons() {
        return new Invariant(
                AuditRule.FAILED_MAIL_HAS_REASON,
                """
                select id, id::text
                from mail
                where status in ('FAILED', 'IN_DOUBT', 'SUPPRESSED') and last_error is null
                """);
    }

    /// The kinds of mail written about each order. Whether a mail was also sent is one of this
    /// service's own checks.
    ///
    /// The length selects the causes that are an order itself, and not `<order id>/…`. If it is
    /// compared with `=`, PostgreSQL expects very few rows, and reads all mails for each page.
    @Bean
    AuditFacts toldCustomers() {
        return new AuditFacts(
                "told-customers",
                """
                select cause as order_id, array_agg(distinct kind) as kinds, max(created_at) as since
                from mail
                where cause > :after::text
                  and (:all or cause = any(:ids::text[]))
                  and length(cause) <= length(:after::text)
                  and kind in ('PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT', 'OUT_OF_STOCK', 'REPLACEMENT_CANCELED',
                               'ORDER_CANCELED', 'ORDER_TIMED_OUT', 'ORDER_PAID', 'ORDER_REFUNDED',
                               'ORDER_SHIPPED')
                group by cause
                order by cause
                limit :limit
                """);
    }

    /// The mails about each paid order and each allocation, sent or not. They are named as
    /// order-service names the mails that are due, with what tells two mails of a kind apart.
    @Bean
    AuditFacts writtenMails() {
        return new AuditFacts(
                "written-mails",
                """
                select id, array(
                           select concat_ws(' ', kind, case kind
                               when 'ORDER_READY' then
                                   floor(extract(epoch from (facts ->> 'collectBy')::timestamptz))::text
                               when 'ORDER_SHIPPED' then facts #>> '{parcels,0,trackingNumber}'
                               when 'ORDER_REFUNDED' then
                                   (facts ->> 'amount') || ' '
                                   || row_number() over (partition by kind, facts ->> 'amount')
                               when 'WITHDRAWAL_CONFIRMED' then
                                   floor(extract(epoch from (facts ->> 'requestedAt')::timestamptz) * 1000)::text
                               when 'ALLOCATION_OFFERED' then customer_id::text end)
                           from mail
                           where cause between wanted.id::text and wanted.id || '/z'
                             and kind in (%1$s)) as items
                from (select unnest(:ids::uuid[])
                      union
                      select left(cause, 36)::uuid
                      from (select cause from mail
                            where :all and cause > :after::text || '/z' and kind in (%1$s)
                            order by cause
                            limit :limit) as page) as wanted (id)
                order by id
                """
                        .formatted(
                                """
                                'ORDER_PAID', 'ORDER_READY', 'ORDER_SHIPPED', 'ORDER_COLLECTED',
                                'ORDER_REFUNDED', 'WITHDRAWAL_CONFIRMED', 'ALLOCATION_OFFERED'
                                """));
    }
}
