package com.winemall.notification.provider;

import org.jspecify.annotations.Nullable;

/// A file in a mail.
///
/// @param fileName in ASCII
/// @param contentId present if the mail's HTML shows the file, whose address there is `cid:` and
///   this id. Mail programs refuse pictures in data URIs
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Attachment(
        String fileName, String contentType, byte[] content, @Nullable String contentId) {

    public boolean isInline() {
        return contentId != null;
    }
}
