package com.winemall.notification.provider;

import com.winemall.settings.installation.Providers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/// Stands in for the email provider of a shop that has none yet. Emails wait as they do during an
/// outage, and the console shows the reason with each of them.
@Component
@ConditionalOnProperty(name = Providers.EMAIL, havingValue = "NONE")
class MissingEmailGateway implements EmailGateway {

    private static final Logger log = LoggerFactory.getLogger(MissingEmailGateway.class);

    MissingEmailGateway() {
        log.warn(
                "no email provider is configured, so no email is sent; see docs/reference/settings.md");
    }

    @Override
    public SendResult send(RenderedEmail email) {
        return new SendResult.Postponed("no email provider is configured");
    }
}
