package com.winemall.simulators.ses;

import static java.nio.charset.StandardCharsets.US_ASCII;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The body of SES's `SendEmail`. Fields that have no effect here are ignored.
record SendEmailRequest(JsonNode body) {

    private static final int RECIPIENTS_MAX = 50;

    /// @throws BadRequestException where SES rejects the email, too
    ReceivedEmail email(Instant at) {
        var simple = body.at("/Content/Simple");
        var raw = body.at("/Content/Raw");
        if (simple.isObject() == raw.isObject()) {
            throw new BadRequestException("Content must be either Simple or Raw");
        }
        var content = simple.isObject() ? simple(simple) : raw(raw);
        var recipients = body.path("Destination").isObject() ? destination() : content.recipients();
        if (recipients.isEmpty() || recipients.size() > RECIPIENTS_MAX) {
            throw new BadRequestException(
                    "An email has from 1 to " + RECIPIENTS_MAX + " recipients");
        }
        body.path("ReplyToAddresses").forEach(replyTo -> address(replyTo.asString("")));
        var from = body.path("FromEmailAddress").asString(String.join(",", content.from()));
        return new ReceivedEmail(
                UUID.randomUUID(),
                address(from),
                String.join(", ", recipients.stream().map(SendEmailRequest::address).toList()),
                content.subject(),
                content.text(),
                content.html(),
                content.headers(),
                byName(body.path("EmailTags")),
                content.attachments(),
                at);
    }

    private static MimeEmail simple(JsonNode simple) {
        var subject = simple.at("/Subject/Data");
        var text = simple.at("/Body/Text/Data");
        var html = simple.at("/Body/Html/Data");
        if (!subject.isString() || !(text.isString() || html.isString())) {
            throw new BadRequestException("Subject and Body are required");
        }
        return new MimeEmail(
                List.of(),
                List.of(),
                subject.asString(),
                text.asString(""),
                html.asString(""),
                byName(simple.path("Headers")),
                simple.path("Attachments")
                        .valueStream()
                        .map(SendEmailRequest::attachment)
                        .toList());
    }

    private static Attachment attachment(JsonNode file) {
        if (!file.path("FileName").isString() || !file.path("RawContent").isString()) {
            throw new BadRequestException("An attachment needs FileName and RawContent");
        }
        return new Attachment(
                file.path("FileName").asString(),
                file.path("ContentType").asString("application/octet-stream"),
                file.path("ContentId").asString(""),
                bytes(file, "RawContent"));
    }

    private static MimeEmail raw(JsonNode raw) {
        return MimeEmail.parse(bytes(raw, "Data"));
    }

    private static byte[] bytes(JsonNode holder, String field) {
        try {
            return Base64.getDecoder().decode(holder.path(field).asString(""));
        } catch (IllegalArgumentException _) {
            throw new BadRequestException(field + " is not base64");
        }
    }

    private List<String> destination() {
        return Stream.of("ToAddresses", "CcAddresses", "BccAddresses")
                .flatMap(kind -> body.path("Destination").path(kind).valueStream())
                .map(address -> address.asString(""))
                .toList();
    }

    private static Map<String, String> byName(JsonNode pairs) {
        Map<String, String> values = new LinkedHashMap<>();
        pairs.forEach(pair ->
                values.put(pair.path("Name").asString(""), pair.path("Value").asString("")));
        return values;
    }

    /// Without the name that may stand before it.
    private static String address(String text) {
        try {
            var address = new InternetAddress(text);
            address.validate();
            if (!US_ASCII.newEncoder().canEncode(address.getAddress())) {
                throw new BadRequestException("An address must be 7-bit ASCII");
            }
            return address.getAddress();
        } catch (AddressException e) {
            throw new BadRequestException(String.valueOf(e.getMessage()));
        }
    }
}
