package com.winemall.user.login;

import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.session.SessionRepository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Removes a user's link to a login provider.
@Component
@Transactional
class UnlinkProviderHandler {

    private static final Logger log = LoggerFactory.getLogger(UnlinkProviderHandler.class);

    private final ProviderLinkRepository links;
    private final PasswordVerifier verifier;
    private final SessionRepository sessions;

    UnlinkProviderHandler(
            ProviderLinkRepository links, PasswordVerifier verifier, SessionRepository sessions) {
        this.links = links;
        this.verifier = verifier;
        this.sessions = sessions;
    }

    /// Also ends the logins that began at the provider, and the link that the provider keeps.
    void handle(VerifiedPassword verified, String provider) {
        var user = verifier.lock(verified);
        links.delete(user.id(), provider);
        sessions.endAllFrom(provider, user.id());
        log.atInfo().addKeyValue("customerId", user.id()).log("provider unlinked");
    }
}
