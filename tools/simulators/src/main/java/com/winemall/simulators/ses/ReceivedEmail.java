package com.winemall.simulators.ses;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// @param to addresses without names, separated by commas
/// @param text the plain text body; empty if there is none, as is `html`
/// @param headers the headers set by the sender
/// @param tags the SES message tags, which recipients do not see
record ReceivedEmail(
        UUID id,
        String from,
        String to,
        String subject,
        String text,
        String html,
        Map<String, String> headers,
        Map<String, String> tags,
        List<Attachment> attachments,
        Instant at) {}
