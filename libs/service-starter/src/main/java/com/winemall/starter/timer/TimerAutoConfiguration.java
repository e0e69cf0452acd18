package com.winemall.starter.timer;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Runs a service's [DueRows], and removes its [OldRows].
@AutoConfiguration
@Import({DueRowsScheduler.class, Housekeeping.class})
public class TimerAutoConfiguration {}
