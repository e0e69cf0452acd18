package com.winemall.order.event;

import com.winemall.tokens.AdultsOnly;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param adultCheck what only customers may do whose age was checked
@ConfigurationProperties("winemall.shop")
public record AgeSettings(@DefaultValue("OFF") AdultsOnly adultCheck) {}
