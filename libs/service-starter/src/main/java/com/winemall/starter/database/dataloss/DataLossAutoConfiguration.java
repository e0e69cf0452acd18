package com.winemall.starter.database.dataloss;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [DataLosses].
@AutoConfiguration
@Import({PublishedHeartbeats.class, DataLossDetector.class, DataLosses.class, DataLossRepository.class})
public class DataLossAutoConfiguration {}
