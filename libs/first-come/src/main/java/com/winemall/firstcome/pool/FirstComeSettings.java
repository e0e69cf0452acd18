package com.winemall.firstcome.pool;

import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// @param receiptKey signs the `AdmissionReceipts`: a private JWK on P-256
@ConfigurationProperties("winemall.first-come")
public record FirstComeSettings(@Nullable Secret receiptKey) {}
