package com.winemall.simulators.ses;

import com.fasterxml.jackson.annotation.JsonIgnore;

/// A file in an email.
///
/// @param contentId the ID by which the email's HTML embeds the file; empty if there is none
/// @param content the file content, stored separately to keep lists small; null in an email read
///   from the store
@SuppressWarnings("ArrayRecordComponent") // never compared
record Attachment(
        String fileName, String contentType, String contentId, @JsonIgnore byte[] content) {}
