package com.winemall.user.guest;

import com.winemall.starter.clients.api.user.ConfirmedEmailLookupApi;
import com.winemall.starter.security.AccessRules;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.MailboxHasher;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

/// The gateway has no route to this endpoint.
@RestController
class ConfirmedEmailLookupController implements ConfirmedEmailLookupApi {

    private final UserRepository users;
    private final GuestRepository guests;
    private final MailboxHasher mailboxHasher;

    ConfirmedEmailLookupController(
            UserRepository users, GuestRepository guests, MailboxHasher mailboxHasher) {
        this.users = users;
        this.guests = guests;
        this.mailboxHasher = mailboxHasher;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public ConfirmedEmail confirmedEmailOf(UUID id) {
        return users.findOneById(id)
                .filter(User::emailConfirmed)
                .map(user ->
                        new ConfirmedEmail(
                                mailboxHasher.hash(user),
                                guests.withEmail(new EmailAddress(user.email()))))
                .orElseGet(() -> new ConfirmedEmail(null, List.of()));
    }
}
