package com.winemall.local.client;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Reads the emails that the mall has sent.
public final class MailboxClient {

    private final MallClient http;

    public MailboxClient(URI address) {
        this.http = new MallClient(address);
    }

    /// Newest first.
    public List<Email> newest(int count) {
        return emails("limit=" + count);
    }

    /// Newest first.
    public List<Email> to(String address) {
        return emails("to=" + URLEncoder.encode(address, StandardCharsets.UTF_8));
    }

    private List<Email> emails(String query) {
        return http.get("/api/messages?" + query, null).expect(200).list(Email.class);
    }

    public void empty() {
        http.delete("/api/messages", null).expect(204);
    }

    public record Email(String to, String subject, String text, List<Attachment> attachments) {}

    public record Attachment(String fileName) {}
}
