package com.winemall.simulators.web;

/// A field, parameter or header of a request has a value that is not allowed; results in a 400.
public final class InvalidParameterException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String field;

    private InvalidParameterException(String field, String message) {
        super(message);
        this.field = field;
    }

    public static void unless(boolean isValid, String field, String message) {
        if (!isValid) {
            throw new InvalidParameterException(field, message);
        }
    }

    String field() {
        return field;
    }
}
