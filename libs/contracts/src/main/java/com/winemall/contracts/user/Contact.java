package com.winemall.contracts.user;

/// How staff can reach a person who no longer has an account.
///
/// @param locale a code such as `ko` or `en`
public record Contact(String email, String name, String locale) {}
