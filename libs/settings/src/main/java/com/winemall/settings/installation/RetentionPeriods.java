package com.winemall.settings.installation;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The statutory retention periods of personal data, counted from the last change.
///
/// @param contracts the period for paid orders and their emails
/// @param notices the period for all other emails
@ConfigurationProperties("winemall.retention")
public record RetentionPeriods(
        @DefaultValue("1825d") Duration contracts, @DefaultValue("180d") Duration notices) {}
