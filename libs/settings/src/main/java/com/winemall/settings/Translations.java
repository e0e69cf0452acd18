package com.winemall.settings;

/// A text of the merchant in both languages of the shop.
public record Translations(String ko, String en) {}
