package com.winemall.settings;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// How long personal data is kept that the law wants to be kept, from the last change on.
///
/// @param contracts of orders that were paid, with their mails
/// @param notices all other mails
@ConfigurationProperties("winemall.retention")
public record RetentionPeriods(
        @DefaultValue("1825d") Duration contracts, @DefaultValue("180d") Duration notices) {}
