package com.winemall.local.client;

/// An answer with another status than expected.
public final class UnexpectedAnswer extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnexpectedAnswer(MallClient.Answer answer) {
        super("%s returned %d: %s".formatted(answer.request(), answer.status(), answer.body()));
    }
}
