package com.winemall.gateway.server;

/// A [Quota] has too little left for a client. The exception has no stack trace, so that a refusal
/// is cheap.
public final class QuotaExceeded extends RuntimeException {

    private final boolean isOwnShare;

    QuotaExceeded(boolean isOwnShare) {
        super(isOwnShare ? "the share is used up" : "the total is used up", null, false, false);
        this.isOwnShare = isOwnShare;
    }

    /// Returns true if the client has used up its own share, which is answered with 429. Otherwise
    /// all clients together have used up the total, which is answered with 503.
    public boolean isOwnShare() {
        return isOwnShare;
    }
}
