package com.winemall.user.audit;

import com.winemall.audit.AuditChanges;
import com.winemall.audit.AuditFacts;
import com.winemall.audit.Resync;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.tokens.Grade;
import com.winemall.user.grade.PaidOrderListener;
import com.winemall.user.member.DeleteAccountHandler;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionOperations;

/// What the audit of the whole shop compares with the other services to find lost events, and this
/// service's part in the repairs.
@Configuration(proxyBeanMethods = false)
class MemberAudit {

    /// It is followed by the id of the order's customer.
    private static final String MAKES_VIP = "MAKES_VIP ";

    @Bean
    AuditChanges changedMembers() {
        return new AuditChanges("select id from member_change where changed_at >= :since");
    }

    /// `PROFILE` has a hash of what notification-service's read model keeps, which `CustomerAudit`
    /// there computes in the same way. The consent is the one that [Member#membership] publishes.
    /// The mail to a VIP is expected only for 30 days, because it is deleted later.
    @Bean
    AuditFacts memberProfiles() {
        return new AuditFacts(
                "members",
                """
                select id, version, changed_at as since,
                       array_remove(array[
                           'ACCOUNT',
                           'PROFILE ' || left(encode(sha256(convert_to(concat_ws(
                               ' ', email, name, lower(locale), group_ids,
                               not email_confirmed and not unclaimed,
                               coalesce(marketing_agreed
                                        and (email_confirmed
                                             or marketing_source not in ('SIGN_UP', 'ACCOUNT')),
                                        false)), 'UTF8')), 'hex'), 16),
                           case when grade = 'VIP'
                                 and (select min(noted_at)
                                      from order_bottles where member_id = member.id)
                                     > :now - interval '30 days'
                                then 'BECAME_VIP' end], null) as items
                from member left join member_change using (id)
                where id > :after and (:all or id = any(:ids::uuid[]))
                union all
                select id, 0, changed_at, '{}'
                from member_change
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and not exists (select from member where member.id = member_change.id)
                order by id
                limit :limit
                """);
    }

    @Bean
    AuditFacts formerMembers() {
        return new AuditFacts(
                "former-members",
                """
                select id, changed_at as since, array['DELETION'] as items
                from member_change
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and not exists (select from member where member.id = member_change.id)
                order by id
                limit :limit
                """);
    }

    /// The orders that make their customers VIPs.
    @Bean
    AuditFacts gradedOrders() {
        return new AuditFacts(
                "graded-orders",
                """
                select order_id as id, array['%s' || member_id] as items
                from order_bottles
                where order_id > :after and (:all or order_id = any(:ids::uuid[]))
                  and member_id is not null and bottles >= %d
                order by order_id
                limit :limit
                """
                        .formatted(MAKES_VIP, Grade.VIP_BOTTLES_MIN));
    }

    @Bean
    Resync republishMember(RepublishMemberHandler handler) {
        return new Resync(
                "member",
                gap ->
                        handler.handle(
                                new CustomerId(gap.id()),
                                Math.max(gap.sourceVersion(), gap.readModelVersion()),
                                gap.missing().contains("BECAME_VIP")));
    }

    @Bean
    Resync deleteMemberAgain(DeleteAccountHandler handler) {
        return new Resync("deleted-member", gap -> handler.deleteAgain(new CustomerId(gap.id())));
    }

    @Bean
    Resync correctGrade(PaidOrderListener grades, TransactionOperations transaction) {
        return new Resync(
                "grade",
                gap -> {
                    var customer =
                            gap.missing().stream()
                                    .filter(item -> item.startsWith(MAKES_VIP))
                                    .map(item ->
                                            new CustomerId(
                                                    UUID.fromString(
                                                            item.substring(MAKES_VIP.length()))))
                                    .findAny()
                                    .orElse(null);
                    transaction.executeWithoutResult(
                            _ -> grades.correct(new OrderId(gap.id()), customer));
                });
    }
}
