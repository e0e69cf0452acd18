package com.winemall.starter.involvement;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Provides [StaffInvolvement] in every service.
@AutoConfiguration
@Import({StaffInvolvement.class, StaffInvolvementInterceptor.class})
public class InvolvementAutoConfiguration {

    /// The lookups are lazy, because the MVC configuration needs this bean early.
    @Bean
    @ConditionalOnMissingBean
    StaffInvolvement.Sink outboxInvolvementSink(
            ObjectProvider<Outbox> outbox,
            ObjectProvider<PlatformTransactionManager> transactions) {
        return reports ->
                new TransactionTemplate(transactions.getObject())
                        .executeWithoutResult(_ -> outbox.getObject().add(messages(reports)));
    }

    private static List<Outgoing> messages(List<StaffInvolved> reports) {
        return reports.stream()
                .map(it ->
                        Outgoing.to(Topics.ORDER_INVOLVEMENTS, it.subjectId() + "/" + it.at(), it))
                .toList();
    }
}
