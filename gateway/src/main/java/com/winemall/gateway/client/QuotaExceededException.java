package com.winemall.gateway.client;

/// Thrown when a [Quota] is exhausted. It has no stack trace, which keeps rejections cheap.
public final class QuotaExceededException extends RuntimeException {

    private final boolean isOwnShare;

    QuotaExceededException(boolean isOwnShare) {
        super(isOwnShare ? "client quota exceeded" : "total quota exceeded", null, false, false);
        this.isOwnShare = isOwnShare;
    }

    /// Returns true if the client's own share is exhausted (429), and false if the total is (503).
    public boolean isOwnShare() {
        return isOwnShare;
    }
}
