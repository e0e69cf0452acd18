package com.winemall.notification.announcement;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Invariant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The audit checks of announcements.
@Configuration(proxyBeanMethods = false)
class AnnouncementAudit {

    /// An announcement cannot begin while order-service or product-service does not respond.
    @Bean
    Invariant announcementBegins() {
        return new Invariant(
                AuditRule.ANNOUNCEMENT_BEGINS,
                """
                select id, id || ' since ' || send_at
                from announcement
                where status = 'SCHEDULED' and send_at < :now - :grace::interval
                """);
    }
}
