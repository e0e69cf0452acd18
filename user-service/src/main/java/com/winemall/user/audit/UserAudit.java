package com.winemall.user.audit;

import com.winemall.audit.AuditChanges;
import com.winemall.audit.AuditFacts;
import com.winemall.audit.repair.Resync;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.tokens.Grade;
import com.winemall.user.deletion.DeleteAccountHandler;
import com.winemall.user.grade.PaidOrderListener;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionOperations;

/// The facts about users with which the consistency audit finds lost events, and their repairs.
@Configuration(proxyBeanMethods = false)
class UserAudit {

    /// It is followed by the id of the order's customer.
    private static final String MAKES_VIP = "MAKES_VIP ";

    @Bean
    AuditChanges changedUsers() {
        return new AuditChanges("select id from user_change where changed_at >= :since");
    }

    /// `PROFILE` has a hash of what notification-service's read model keeps, which `CustomerAudit`
    /// there computes in the same way. The consent is the one that [User#marketingDecision]
    /// publishes. The email to a VIP is expected only for 30 days, because it is deleted later.
    ///
    /// Without its own limit, the first branch would hash all further users for each page.
    @Bean
    AuditFacts userProfiles() {
        return new AuditFacts(
                "users",
                """
                (select id, version, changed_at as since,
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
                                 and (select min(recorded_at)
                                      from order_bottles where customer_id = user_account.id)
                                     > :now - interval '30 days'
                                then 'BECAME_VIP' end], null) as items
                from user_account left join user_change using (id)
                where id > :after and (:all or id = any(:ids::uuid[]))
                order by id
                limit :limit)
                union all
                select id, 0, changed_at, '{}'
                from user_change
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and not exists (select from user_account where user_account.id = user_change.id)
                order by id
                limit :limit
                """);
    }

    @Bean
    AuditFacts formerUsers() {
        return new AuditFacts(
                "former-users",
                """
                select id, changed_at as since, array['DELETION'] as items
                from user_change
                where id > :after and (:all or id = any(:ids::uuid[]))
                  and not exists (select from user_account where user_account.id = user_change.id)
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
                select order_id as id, array['%s' || customer_id] as items
                from order_bottles
                where order_id > :after and (:all or order_id = any(:ids::uuid[]))
                  and customer_id is not null and bottles >= %d
                order by order_id
                limit :limit
                """
                        .formatted(MAKES_VIP, Grade.VIP_BOTTLES_MIN));
    }

    @Bean
    Resync userResync(RepublishUserHandler handler) {
        return new Resync(
                "user",
                gap ->
                        handler.handle(
                                new CustomerId(gap.id()),
                                Math.max(gap.sourceVersion(), gap.readModelVersion()),
                                gap.missing().contains("BECAME_VIP")));
    }

    @Bean
    Resync deletedUserResync(DeleteAccountHandler handler) {
        return new Resync("deleted-user", gap -> handler.reapplyDeletion(new CustomerId(gap.id())));
    }

    @Bean
    Resync gradeResync(PaidOrderListener paidOrderListener, TransactionOperations transaction) {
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
                            _ -> paidOrderListener.correct(new OrderId(gap.id()), customer));
                });
    }
}
