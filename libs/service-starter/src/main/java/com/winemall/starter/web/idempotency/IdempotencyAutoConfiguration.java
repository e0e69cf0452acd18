package com.winemall.starter.web.idempotency;

import com.winemall.starter.database.PersonalDataEraser;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [IdempotencyService] and [ResponseReplayFilter].
@AutoConfiguration(after = TransactionAutoConfiguration.class)
@Import({
    IdempotencyService.class,
    PersonalDataEraser.class,
    IdempotencyKeyRepository.class,
    ResponseReplayFilter.class
})
public class IdempotencyAutoConfiguration {}
