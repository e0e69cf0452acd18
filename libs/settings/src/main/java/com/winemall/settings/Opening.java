package com.winemall.settings;

/// Whether the merchant has opened the shop. Holidays are another matter: they close an open shop
/// for some days.
public record Opening(@Setting(required = true) boolean open) implements Section {}
