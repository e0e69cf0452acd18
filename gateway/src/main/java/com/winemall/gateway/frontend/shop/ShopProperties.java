package com.winemall.gateway.frontend.shop;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// @param texts directory with the merchant's legal texts; templates if not set
@ConfigurationProperties("winemall.shop")
record ShopProperties(@Nullable Path texts) {}
