package com.winemall.gateway.batching;

import java.util.Map;

/// The response to an entry, whether the entry came as an HTTP request or on a WebSocket.
///
/// @param body the JSON body; a problem document if the status is 400 or above
public record EntryResponse(int status, Map<String, String> headers, String body) {}
