package com.winemall.notification.customer;

import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.StaffEmail.SecurityNotice;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.settings.Languages;
import com.winemall.tokens.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Queues the emails with a link that confirms an address, logs in, resets a password, claims an
/// account or accepts an invitation, and the notices of a new passkey and for the administrators.
@Component
class LinkListener extends EmailListener<LinkRequest> {

    private final AdministratorNoticeJob notices;
    private final EmailRepository emails;
    private final CustomerRepository customers;

    LinkListener(
            AdministratorNoticeJob notices,
            EmailRepository emails,
            CustomerRepository customers,
            EmailRetention retention) {
        super(Topics.USER_LINKS, "links", retention);
        this.notices = notices;
        this.emails = emails;
        this.customers = customers;
    }

    /// A former customer gets no link, because its email would store the address again.
    @Override
    protected void handle(List<LinkRequest> requests) {
        only(LinkRequest.SecurityChangeMade.class, requests).forEach(this::notifyAdministrators);
        var former = customers.findDeleted(requests.stream().map(LinkRequest::customerId).toList());
        emails.enqueue(
                requests.stream()
                        .filter(it -> !former.contains(it.customerId()))
                        .flatMap(this::emails)
                        .toList());
    }

    private void notifyAdministrators(LinkRequest.SecurityChangeMade it) {
        var roles = it.roles().stream().map(Role::valueOf).toList();
        notices.add(
                it.customerId(),
                new SecurityNotice(it.change(), it.subjects(), roles, it.name(), it.at()),
                it.formerAdministrator());
    }

    private Stream<Email> emails(LinkRequest request) {
        return switch (request) {
            case LinkRequest.EmailConfirmationRequested it -> {
                var cause = it.customerId() + "/" + it.at();
                yield Stream.concat(
                        email(
                                cause,
                                address(it.email(), it.locale()),
                                new AccountEmail.EmailConfirmation(it.token())),
                        Optional.ofNullable(it.previousEmail())
                                .map(previous -> address(previous, it.locale()))
                                .stream()
                                .flatMap(to ->
                                        email(cause, to, AccountEmail.EmailChange.to(it.email()))));
            }
            case LinkRequest.PasswordResetRequested it ->
                    email(
                            it.customerId() + "/" + it.at(),
                            address(it.email(), it.locale()),
                            new AccountEmail.PasswordReset(it.token(), it.first()));
            case LinkRequest.AccountClaimRequested it ->
                    email(
                            it.customerId() + "/" + it.at(),
                            address(it.email(), it.locale()),
                            it.toGroup()
                                    ? new AccountEmail.AccountInvitation(it.token())
                                    : new AccountEmail.AccountClaim(it.token()));
            case LinkRequest.LoginLinkRequested it ->
                    email(
                            it.customerId() + "/" + it.at(),
                            address(it.email(), it.locale()),
                            new AccountEmail.LoginLink(it.token()));
            case LinkRequest.PasskeyAdded it ->
                    email(
                            it.customerId() + "/" + it.at(),
                            new Addressee.Customer(it.customerId()),
                            new AccountEmail.PasskeyAdded(it.at()));
            case LinkRequest.SecurityChangeMade _ -> Stream.empty();
            case LinkRequest.StaffInvited it ->
                    email(
                            it.customerId() + "/" + it.at(),
                            address(it.email(), it.locale()),
                            new AccountEmail.StaffInvitation(it.token()));
        };
    }

    private static Addressee address(String email, String locale) {
        return new Addressee.Address(email, Languages.closestTo(locale));
    }

    private Stream<Email> email(String cause, Addressee to, EmailContent content) {
        return Stream.of(new Email(emails.newId(), cause, null, to, content));
    }
}
