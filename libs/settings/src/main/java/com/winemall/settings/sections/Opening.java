package com.winemall.settings.sections;

/// The shop's launch status, which is independent of holidays.
///
/// @param open whether the merchant has opened the shop
public record Opening(@Setting(required = true) boolean open) implements Section {}
