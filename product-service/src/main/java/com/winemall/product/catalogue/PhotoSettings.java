package com.winemall.product.catalogue;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Where the operator allows photos to be downloaded from.
///
/// @param privateNetworks ranges such as `10.1.0.0/16` that may be called besides public addresses
@ConfigurationProperties("winemall.photos")
record PhotoSettings(@DefaultValue List<String> privateNetworks) {}
