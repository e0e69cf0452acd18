package com.winemall.orchestrator.services;

import com.winemall.starter.calls.Instances;
import jakarta.validation.constraints.NotEmpty;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// The setting is named after the dead letters, which were the first thing to be collected.
///
/// @param services all that have a database, by name
@Validated
@ConfigurationProperties("winemall.dead-letters")
public record ServiceAddresses(@NotEmpty Map<String, Instances> services) {}
