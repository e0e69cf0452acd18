package com.winemall.simulators.ses;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/// @param to addresses without names, separated by commas
/// @param text empty if there is none, as is `html`
/// @param headers set by the sender
/// @param tags of SES; recipients do not see them
record ReceivedEmail(
        UUID id,
        String from,
        String to,
        String subject,
        String text,
        String html,
        Map<String, String> headers,
        Map<String, String> tags,
        Instant at) {}
