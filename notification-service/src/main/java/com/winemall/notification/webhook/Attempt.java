package com.winemall.notification.webhook;

import org.jspecify.annotations.Nullable;

/// The result of one request to an endpoint. The response body is not stored, so a webhook cannot
/// be used to read another server.
///
/// @param httpStatus the response status, or null if there was no response
record Attempt(Result result, @Nullable Integer httpStatus) {

    static Attempt ofResponse(int status) {
        return new Attempt(
                switch (status) {
                    case 301, 302, 303, 307, 308 -> Result.REDIRECTED;
                    case 410 -> Result.GONE;
                    case 429, 502, 503, 504 -> Result.BUSY;
                    default -> status / 100 == 2 ? Result.ACCEPTED : Result.REJECTED;
                },
                status);
    }

    static Attempt withoutResponse(Result result) {
        return new Attempt(result, null);
    }

    enum Result {
        ACCEPTED,
        /// The endpoint has responded with an error, which may concern only this event.
        REJECTED,
        REDIRECTED,
        /// The endpoint wants no more events.
        GONE,
        BUSY,
        TIMED_OUT,
        UNREACHABLE,
        ADDRESS_NOT_ALLOWED,
        /// The service key that encrypted the secret has been removed.
        SECRET_UNREADABLE
    }
}
