package com.winemall.local.command;

/// A problem the user can solve, as one line of text.
public class CommandFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CommandFailedException(String message) {
        super(message);
    }
}
