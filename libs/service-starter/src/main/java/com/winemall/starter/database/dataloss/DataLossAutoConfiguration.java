package com.winemall.starter.database.dataloss;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [DataLosses].
@AutoConfiguration
@Import({HeartbeatTopicClient.class, DataLossDetector.class, DataLosses.class, DataLossRepository.class})
public class DataLossAutoConfiguration {}
