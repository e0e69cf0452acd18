package com.winemall.starter.jobs;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Runs a service's [PollingJob]s, and applies its retention policies.
@AutoConfiguration
@Import({PollingJobScheduler.class, Housekeeping.class})
public class JobsAutoConfiguration {}
