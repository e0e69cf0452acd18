package com.winemall.starter.jobs;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Runs each [PollingJob] and [RetentionPolicy] of a service, and its [PolledGauges].
@AutoConfiguration
@Import({PollingJobScheduler.class, HousekeepingJob.class, PolledGauges.class})
public class JobsAutoConfiguration {}
