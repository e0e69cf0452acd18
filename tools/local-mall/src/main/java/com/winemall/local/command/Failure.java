package com.winemall.local.command;

/// A problem the user can solve, as one line of text.
public class Failure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Failure(String message) {
        super(message);
    }
}
