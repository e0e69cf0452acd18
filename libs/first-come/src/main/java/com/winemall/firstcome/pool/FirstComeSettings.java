package com.winemall.firstcome.pool;

import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// @param receiptKey the private P-256 JWK that signs admission receipts
@ConfigurationProperties("winemall.first-come")
public record FirstComeSettings(@Nullable Secret receiptKey) {}
