package com.winemall.contracts.user;

/// The contact details of a customer whose account was deleted.
///
/// @param email the email address
/// @param name the customer's name
/// @param locale a language code, such as `ko` or `en`
public record Contact(String email, String name, String locale) {}
