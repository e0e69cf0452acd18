package com.winemall.notification.provider;

import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailId;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A rendered mail.
///
/// @param to a single address
/// @param unsubscribe the one-click unsubscribe URL (RFC 8058)
/// @param textForStaff the text without its secrets, to be stored; absent unless the mail is about
///   an order
public record Email(
        MailId mail,
        MailKind kind,
        String to,
        String subject,
        String text,
        String html,
        @Nullable URI unsubscribe,
        @Nullable String textForStaff,
        List<Attachment> attachments) {

    private static final int REASON_LENGTH_MAX = 500;

    public Email {
        attachments = List.copyOf(attachments);
    }

    /// Returns this mail with further attachments.
    public Email with(List<Attachment> files) {
        var all = Stream.concat(attachments.stream(), files.stream()).toList();
        return new Email(mail, kind, to, subject, text, html, unsubscribe, textForStaff, all);
    }

    /// Returns the headers that every provider has to add. The mail's id is the same in both copies
    /// of a mail that an operator sent again. The two headers of RFC 8058 let a mail program
    /// unsubscribe with one request.
    public Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-WineMall-Mail-Id", mail.toString());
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
