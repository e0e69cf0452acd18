package com.winemall.starter.involvement;

import com.winemall.starter.messaging.outbox.Outbox;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;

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
        return new OutboxInvolvementSink(outbox, transactions);
    }
}
