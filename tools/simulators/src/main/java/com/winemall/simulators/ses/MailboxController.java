package com.winemall.simulators.ses;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.simulators.web.InvalidParameterException;
import com.winemall.simulators.web.Problems;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The mailbox of all recipients, for tests and for the page in `resources/mailbox`.
@RestController
@RequestMapping("/api/messages")
class MailboxController {

    private final EmailRepository emails;

    MailboxController(EmailRepository emails) {
        this.emails = emails;
    }

    /// The newest first. Each email is read when it is written to the response: all together may
    /// not fit into memory.
    @GetMapping
    ResponseEntity<Stream<ReceivedEmail>> list(
            @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "") String subject,
            @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "" + EmailRepository.EMAILS_MAX) int limit) {
        check("offset", offset, 0);
        check("limit", limit, 1);
        // An unencoded + in the query arrives as a space, which no address contains.
        var found = emails.find(to.replace(' ', '+'), subject);
        return ResponseEntity.ok()
                .header("X-Total-Count", Integer.toString(found.size()))
                .body(
                        found.stream()
                                .skip(offset)
                                .limit(limit)
                                .map(emails::read)
                                .flatMap(Optional::stream));
    }

    @GetMapping("/{id}")
    ReceivedEmail one(@PathVariable String id) {
        return emails.read(id).orElseThrow(() -> Problems.notFound("There is no such email"));
    }

    /// The file is always a download, so that nothing in it can run under the mailbox's origin.
    @GetMapping("/{id}/attachments/{position}")
    ResponseEntity<byte[]> attachment(@PathVariable String id, @PathVariable int position) {
        var content =
                emails.readAttachment(id, position)
                        .orElseThrow(() -> Problems.notFound("There is no such attachment"));
        var name = one(id).attachments().get(position).fileName();
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(name, UTF_8).build().toString())
                .body(content);
    }

    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void clear() {
        emails.clear();
    }

    private static void check(String parameter, int value, int min) {
        InvalidParameterException.unless(
                value >= min && value <= EmailRepository.EMAILS_MAX,
                parameter,
                "must be from " + min + " to " + EmailRepository.EMAILS_MAX);
    }
}
