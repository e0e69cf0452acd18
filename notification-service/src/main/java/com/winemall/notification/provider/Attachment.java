package com.winemall.notification.provider;

import org.jspecify.annotations.Nullable;

/// A file in an email.
///
/// @param fileName the file name, in ASCII
/// @param contentId the ID for a `cid:` URL, if the file is shown inline. Email clients block
///   images in data URIs
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Attachment(
        String fileName, String contentType, byte[] content, @Nullable String contentId) {

    public boolean isInline() {
        return contentId != null;
    }
}
