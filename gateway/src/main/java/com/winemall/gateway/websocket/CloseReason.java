package com.winemall.gateway.websocket;

/// WebSocket close codes, as listed in `docs/reference/http-api.md`.
enum CloseReason {
    EXPIRED(4401, "the access token has expired"),
    REVOKED(4401, "the access token was revoked"),
    SLOW(4408, "frames were not read"),
    UNRESPONSIVE(4408, "no pong was received"),
    TOO_MANY_CONNECTIONS(4429, "too many connections"),
    TOO_MANY_FRAMES(1008, "too many frames"),
    /// A client that has sent `watch` gets the frame `resync` instead.
    CHANGES_MISSED(1001, "changes may have been missed"),
    SHUTDOWN(1001, "this instance is shutting down");

    final int code;
    final String text;

    CloseReason(int code, String text) {
        this.code = code;
        this.text = text;
    }
}
