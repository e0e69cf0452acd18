package com.winemall.settings.http;

/// Marks a request whose response the gateway shares between clients. The service then leaves out
/// what only staff may see, even if the request has the token of a staff member.
public final class MicroCacheRequest {

    public static final String HEADER = "X-Micro-Cache";

    private MicroCacheRequest() {}
}
