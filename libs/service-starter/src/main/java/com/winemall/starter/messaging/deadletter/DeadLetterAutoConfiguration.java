package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.messaging.outbox.OutboxAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides the dead letters of the service to operators.
@AutoConfiguration(after = OutboxAutoConfiguration.class)
@Import({
    DeadLetterListener.class,
    DeadLetterController.class,
    DeadLetterGauges.class,
    DeadLetterHandler.class,
    DeadLetterRepository.class,
    DeadLetterWriter.class
})
public class DeadLetterAutoConfiguration {}
