package com.winemall.gateway.frontend;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/// An HTML document that is ready to be sent.
///
/// @param policy its Content-Security-Policy
/// @param isPublic whether a cache in front of the gateway may give it to all visitors
record HtmlDocument(HttpStatus status, CompressedBody content, String policy, boolean isPublic) {

    /// Browsers always revalidate, because a document embeds the time and the release state. The
    /// response does not vary by cookie: a public document also works for a user.
    private static final String PUBLIC = "public, max-age=0, s-maxage=1, must-revalidate";

    private static final String PRIVATE = "no-cache, private";

    HtmlDocument asPrivate() {
        return new HtmlDocument(status, content, policy, false);
    }

    /// Sets the headers of the response, and returns its body.
    byte[] prepareResponse(HttpHeaders request, HttpHeaders response) {
        boolean isGzipped =
                CompressedBody.acceptsGzip(request.getFirst(HttpHeaders.ACCEPT_ENCODING));
        if (isGzipped) {
            response.set(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        response.set(HttpHeaders.CONTENT_TYPE, MediaType.TEXT_HTML_VALUE);
        response.set("Content-Security-Policy", policy);
        response.set(HttpHeaders.VARY, "Accept-Language, Accept-Encoding");
        response.setCacheControl(isPublic ? PUBLIC : PRIVATE);
        return content.bytes(isGzipped);
    }
}
