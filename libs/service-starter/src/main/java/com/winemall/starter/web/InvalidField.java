package com.winemall.starter.web;

/// A field or parameter that a problem response lists under `errors`.
///
/// @param field the path in the JSON body, or the parameter name
public record InvalidField(String field, String message) {}
