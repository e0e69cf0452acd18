package com.winemall.settings;

/// What a customer can do only with a proof of age.
public record AgeRule(AdultsOnly adultCheck) implements Section {}
