package com.winemall.local.client;

/// A response with another status than expected.
public final class UnexpectedResponseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnexpectedResponseException(MallClient.Answer answer) {
        super("%s returned %d: %s".formatted(answer.request(), answer.status(), answer.body()));
    }
}
