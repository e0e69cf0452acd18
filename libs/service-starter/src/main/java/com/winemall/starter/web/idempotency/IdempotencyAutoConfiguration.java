package com.winemall.starter.web.idempotency;

import com.winemall.starter.database.PersonalDataEraser;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Import;

/// Provides [Idempotency].
@AutoConfiguration(after = TransactionAutoConfiguration.class)
@Import({Idempotency.class, PersonalDataEraser.class, IdempotencyKeyRepository.class})
public class IdempotencyAutoConfiguration {}
