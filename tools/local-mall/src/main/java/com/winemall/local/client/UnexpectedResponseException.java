package com.winemall.local.client;

/// A response with another status than expected.
public final class UnexpectedResponseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnexpectedResponseException(MallClient.MallResponse response) {
        super(
                "%s returned %d: %s"
                        .formatted(response.request(), response.status(), response.body()));
    }
}
