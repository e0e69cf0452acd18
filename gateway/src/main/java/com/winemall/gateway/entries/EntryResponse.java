package com.winemall.gateway.entries;

import java.util.Map;

/// The response to an entry, whether the entry came as an HTTP request or on a WebSocket.
///
/// @param body as JSON; a problem document if the status is 400 or more
public record EntryResponse(int status, Map<String, String> headers, String body) {}
