package com.winemall.settings.installation;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Whether the shop is in trial mode. Then it takes test payments only, shows a notice on each
/// page, and ships no orders. Otherwise it takes no test payment. A simulator outside the local
/// mall turns this on, see [ProviderChoice].
@ConfigurationProperties("winemall.shop")
public record TrialMode(@DefaultValue("false") boolean trial) {}
