package com.winemall.notification.provider;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A rendered email.
///
/// @param to a single address
/// @param unsubscribe the one-click unsubscribe URL (RFC 8058)
/// @param textForStaff the text without its secrets, to be stored; absent unless the email is about
///   an order
@RecordBuilder
public record RenderedEmail(
        EmailId id,
        EmailKind kind,
        String to,
        String subject,
        String text,
        String html,
        @Nullable URI unsubscribe,
        @Nullable String textForStaff,
        List<Attachment> attachments)
        implements RenderedEmailBuilder.With {

    private static final int REASON_LENGTH_MAX = 500;

    public RenderedEmail {
        attachments = List.copyOf(attachments);
    }

    /// Returns this email with further attachments.
    public RenderedEmail attach(List<Attachment> files) {
        return withAttachments(Stream.concat(attachments.stream(), files.stream()).toList());
    }

    /// Returns the headers that every provider has to add. The email's id is the same in both
    /// copies of an email that was resent. The two headers of RFC 8058 let an email client
    /// unsubscribe with one request.
    public Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-WineMall-Email-Id", id.toString());
        if (unsubscribe != null) {
            headers.put("List-Unsubscribe", "<" + unsubscribe + ">");
            headers.put("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        }
        return headers;
    }

    /// Turns a provider's error message into the reason of a [SendResult]. It is shortened, and the
    /// recipient's address, which providers repeat, is left out.
    public String reason(String message) {
        var anonymous =
                Pattern.compile(Pattern.quote(to), Pattern.CASE_INSENSITIVE)
                        .matcher(message)
                        .replaceAll("<recipient>");
        return anonymous.substring(0, Math.min(anonymous.length(), REASON_LENGTH_MAX));
    }
}
