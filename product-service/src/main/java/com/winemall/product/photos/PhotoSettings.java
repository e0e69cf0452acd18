package com.winemall.product.photos;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The sources from which the operator allows photo downloads.
///
/// @param privateNetworks the private CIDR ranges, such as `10.1.0.0/16`, that are exempt from SSRF
///   protection
@ConfigurationProperties("winemall.photos")
record PhotoSettings(@DefaultValue List<String> privateNetworks) {}
