package com.winemall.notification.template;

import com.winemall.notification.content.MailContent;
import com.winemall.notification.provider.Email;
import com.winemall.notification.sending.ClaimedMail;
import com.winemall.notification.sending.EmailWriter;
import com.winemall.settings.ServiceKeys;
import com.winemall.starter.secret.LinkTokenCipher;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Decrypts the token of a mail's link just before the mail is rendered, so that it is never stored
/// in clear.
@Component
@Primary
class LinkOpeningWriter implements EmailWriter {

    private static final String TOKEN = "token";

    private final EmailWriter templates;
    private final LinkTokenCipher tokens;

    LinkOpeningWriter(EmailWriter templates, ServiceKeys keys) {
        this.templates = templates;
        this.tokens = new LinkTokenCipher(keys);
    }

    @Override
    public Email write(ClaimedMail mail) {
        if (!MailContent.WithLink.class.isAssignableFrom(mail.kind().contentType())) {
            return templates.write(mail);
        }
        var content = (ObjectNode) JsonMapper.shared().readTree(mail.content());
        content.put(TOKEN, tokens.open(content.required(TOKEN).asString()).value());
        return templates.write(mail.withContent(content.toString()));
    }
}
