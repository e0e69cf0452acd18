package com.winemall.notification.template;

import com.winemall.notification.content.EmailContent;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.notification.sending.EmailRenderer;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.secret.LinkTokenCipher;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Decrypts the token of an email's link just before the email is rendered, so that it is never
/// stored in clear.
@Component
@Primary
class LinkDecryptingRenderer implements EmailRenderer {

    private static final String TOKEN = "token";

    private final EmailRenderer delegate;
    private final LinkTokenCipher tokens;

    LinkDecryptingRenderer(EmailRenderer delegate, ServiceKeys keys) {
        this.delegate = delegate;
        this.tokens = new LinkTokenCipher(keys);
    }

    @Override
    public RenderedEmail render(ClaimedEmail email) {
        if (!EmailContent.WithLink.class.isAssignableFrom(email.kind().contentType())) {
            return delegate.render(email);
        }
        var content = (ObjectNode) JsonMapper.shared().readTree(email.content());
        content.put(TOKEN, tokens.open(content.required(TOKEN).asString()).value());
        return delegate.render(email.withContent(content.toString()));
    }
}
