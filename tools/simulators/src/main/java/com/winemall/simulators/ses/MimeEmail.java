package com.winemall.simulators.ses;

import jakarta.mail.Address;
import jakarta.mail.Header;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/// The parsed content of an email in MIME format.
///
/// @param text the first part of this type that is no attachment; empty if there is none
/// @param html the HTML body; empty if there is none
/// @param headers the headers not already parsed into other components
record MimeEmail(
        List<String> from,
        List<String> recipients,
        String subject,
        String text,
        String html,
        Map<String, String> headers,
        List<Attachment> attachments) {

    private static final int DEPTH_MAX = 10;

    private static final String[] OWN_HEADERS = {
        "From",
        "To",
        "Cc",
        "Bcc",
        "Subject",
        "MIME-Version",
        "Content-Type",
        "Content-Transfer-Encoding"
    };

    /// @throws BadRequestException if it is not in MIME format
    static MimeEmail parse(byte[] source) {
        try {
            var utf8 = new Properties();
            utf8.setProperty("mail.mime.allowutf8", "true");
            var message =
                    new MimeMessage(Session.getInstance(utf8), new ByteArrayInputStream(source));
            return new MimeEmail(
                    addresses(message.getFrom()),
                    addresses(message.getAllRecipients()),
                    Objects.requireNonNullElse(message.getSubject(), ""),
                    first("text/plain", message, 0),
                    first("text/html", message, 0),
                    headers(message),
                    attachments(message, 0));
        } catch (MessagingException | IOException e) {
            throw new BadRequestException("The raw email cannot be read: " + e.getMessage());
        }
    }

    private static List<String> addresses(Address[] addresses) {
        return Stream.ofNullable(addresses)
                .flatMap(Stream::of)
                .map(address -> ((InternetAddress) address).getAddress())
                .toList();
    }

    private static String first(String type, Part part, int depth)
            throws MessagingException, IOException {
        if (Part.ATTACHMENT.equalsIgnoreCase(part.getDisposition()) || depth > DEPTH_MAX) {
            return "";
        }
        if (part.isMimeType(type)) {
            return part.getContent().toString();
        }
        if (part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                var found = first(type, parts.getBodyPart(i), depth + 1);
                if (!found.isEmpty()) {
                    return found;
                }
            }
        }
        return "";
    }

    /// Returns the parts that have a file name.
    private static List<Attachment> attachments(MimePart part, int depth)
            throws MessagingException, IOException {
        List<Attachment> found = new ArrayList<>();
        if (part.getFileName() != null) {
            found.add(
                    new Attachment(
                            part.getFileName(),
                            new ContentType(part.getContentType()).getBaseType(),
                            Objects.toString(part.getContentID(), "").replaceAll("[<>]", ""),
                            part.getInputStream().readAllBytes()));
        } else if (depth < DEPTH_MAX
                && part.isMimeType("multipart/*")
                && part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                found.addAll(attachments((MimePart) parts.getBodyPart(i), depth + 1));
            }
        }
        return found;
    }

    private static Map<String, String> headers(MimeMessage message)
            throws MessagingException, IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Header header : Collections.list(message.getNonMatchingHeaders(OWN_HEADERS))) {
            headers.putIfAbsent(
                    header.getName(),
                    MimeUtility.decodeText(MimeUtility.unfold(header.getValue())));
        }
        return headers;
    }
}
