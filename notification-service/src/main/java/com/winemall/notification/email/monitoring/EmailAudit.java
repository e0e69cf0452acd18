package com.winemall.notification.email.monitoring;

import com.winemall.audit.AuditFacts;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The audit checks and facts of the email tables.
@Configuration(proxyBeanMethods = false)
class EmailAudit {

    @Bean
    Invariant emailIsSentOnce() {
        return new Invariant(
                AuditRule.EMAIL_IS_SENT_ONCE,
                """
                select m.id, m.id || ' was sent ' || m.sent_count || ' times'
                from email m
                where m.sent_count > 1
                  and m.sent_count > 1 + (select count(*)
                                          from email_resend r
                                          where r.email_id = m.id)
                """);
    }

    @Bean
    Invariant emailLeaseEnds() {
        return new Invariant(
                AuditRule.EMAIL_LEASE_ENDS,
                """
                select id, id || ' since ' || due_at
                from email
                where status = 'SENDING' and due_at < now() - :grace::interval
                """);
    }

    @Bean
    Invariant knownAddressIsUsed() {
        return new Invariant(
                AuditRule.KNOWN_ADDRESS_IS_USED,
                """
                select m.id, m.id || ' since ' || m.due_at
                from email m
                join customer c on c.id = m.customer_id
                where m.status = 'WAITING_FOR_ADDRESS' and m.due_at < :now - :grace::interval
                """);
    }

    @Bean
    Invariant failedEmailHasReason() {
        return new Invariant(
                AuditRule.FAILED_EMAIL_HAS_REASON,
                """
                select id, id::text
                from email
                where status in ('FAILED', 'IN_DOUBT', 'SUPPRESSED') and last_error is null
                """);
    }

    /// The kinds of email written about each order. Whether an email was also sent is one of this
    /// service's own checks.
    ///
    /// The length selects the causes that are an order itself, and not `<order id>/…`. If it is
    /// compared with `=`, PostgreSQL expects very few rows, and reads all emails for each page.
    @Bean
    AuditFacts orderEmails() {
        return new AuditFacts(
                "order-emails",
                """
                select cause as order_id, array_agg(distinct kind) as kinds, max(created_at) as since
                from email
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

    /// The emails about each paid order and each allocation, sent or not. They are named as
    /// order-service names the emails that are due, with a suffix that distinguishes two emails of
    /// a kind. `ORDER_CLAIMED` names the account that gets the emails about a claimed order.
    @Bean
    AuditFacts writtenEmails() {
        return new AuditFacts(
                "written-emails",
                """
                select id, array(
                           select concat_ws(' ', kind, case kind
                               when 'ORDER_READY' then
                                   floor(extract(epoch from (content ->> 'collectBy')::timestamptz))::text
                               when 'ORDER_SHIPPED' then content #>> '{parcels,0,trackingNumber}'
                               when 'ORDER_REFUNDED' then
                                   (content ->> 'amount') || ' '
                                   || row_number() over (partition by kind, content ->> 'amount')
                               when 'OFFLINE_PAYMENT_RECORDED' then
                                   money || ' ' || row_number() over (partition by kind, money)
                               when 'WITHDRAWAL_CONFIRMED' then
                                   floor(extract(epoch from (content ->> 'requestedAt')::timestamptz) * 1000)::text
                               when 'ALLOCATION_OFFERED' then customer_id::text end)
                           from email
                           cross join concat_ws(' ', case 'true'
                               when content ->> 'paidTwice' then 'PAID_TWICE'
                               when content ->> 'refunded' then 'REPAID'
                               when content ->> 'corrected' then 'WITHDRAWN'
                               else 'RECEIVED' end, content ->> 'amount') as money
                           where cause between requested.id::text and requested.id || '/z'
                             and kind in (%1$s)
                           union all
                           select 'ORDER_CLAIMED ' || customer_id
                           from order_recipient
                           where order_id = requested.id::text) as items
                from (select unnest(:ids::uuid[])
                      union
                      select left(cause, 36)::uuid
                      from (select cause from email
                            where :all and cause > :after::text || '/z' and kind in (%1$s)
                            order by cause
                            limit :limit) as page) as requested (id)
                order by id
                """
                        .formatted(
                                """
                                'ORDER_PAID', 'ORDER_READY', 'ORDER_SHIPPED', 'ORDER_COLLECTED',
                                'ORDER_REFUNDED', 'OFFLINE_PAYMENT_RECORDED', 'WITHDRAWAL_CONFIRMED',
                                'ALLOCATION_OFFERED'
                                """));
    }
}
