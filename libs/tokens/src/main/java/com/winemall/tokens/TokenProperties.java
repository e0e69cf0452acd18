package com.winemall.tokens;

import jakarta.validation.constraints.NotEmpty;
import java.net.URI;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// @param keys the JWKS URLs of user-service, in failover order
@Validated
@ConfigurationProperties("winemall.tokens")
public record TokenProperties(@NotEmpty List<URI> keys) {}
