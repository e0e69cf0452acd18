package com.winemall.starter.jobs;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Runs each [PollingJob] and [RetentionPolicy] of a service, and its [GaugePoller].
@AutoConfiguration
@Import({PollingJobScheduler.class, HousekeepingJob.class, GaugePoller.class})
public class JobsAutoConfiguration {}
