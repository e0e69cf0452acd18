package com.winemall.starter.database.dataloss;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [DataLossService].
@AutoConfiguration
@Import({
    HeartbeatTopicClient.class,
    DataLossDetector.class,
    DataLossService.class,
    DataLossRepository.class
})
public class DataLossAutoConfiguration {}
