package com.winemall.simulators.ses;

import com.fasterxml.jackson.annotation.JsonIgnore;

/// A file in an email.
///
/// @param contentId by which the email's HTML shows the file; empty if there is none
/// @param content stored apart from its email, so that lists stay small; null in an email that was
///   read from the store
@SuppressWarnings("ArrayRecordComponent") // never compared
record Attachment(
        String fileName, String contentType, String contentId, @JsonIgnore byte[] content) {}
