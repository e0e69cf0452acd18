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
import com.winemall.notification.reminder.ReminderRepository;
import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.settings.language.Languages;
import com.winemall.tokens.Role;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Queues the emails with a link that confirms an address, logs in, resets a password, claims an
/// account or accepts an invitation, and the security notices for users and administrators. It also
/// stores the reminders that new subscribers asked for.
@Component
class LinkListener extends EmailListener<LinkRequest> {

    private final AdministratorNoticeJob notices;
    private final EmailRepository emails;
    private final CustomerRepository customers;
    private final ReminderRepository reminders;

    LinkListener(
            AdministratorNoticeJob notices,
            EmailRepository emails,
            CustomerRepository customers,
            ReminderRepository reminders,
            EmailRetention retention) {
        super(Topics.USER_LINKS, "links", retention);
        this.notices = notices;
        this.emails = emails;
        this.customers = customers;
        this.reminders = reminders;
    }

    /// A former customer gets no link, because its email would store the address again.
    @Override
    protected void handle(List<LinkRequest> requests) {
        only(LinkRequest.SecurityChangeMade.class, requests).forEach(this::notifyAdministrators);
        var former = customers.findDeleted(requests.stream().map(LinkRequest::customerId).toList());
        only(LinkRequest.ReminderRequested.class, requests).stream()
                .filter(it -> !former.contains(it.customerId()))
                .forEach(reminders::addPending);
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
            case LinkRequest.EmailConfirmationRequested it ->
                    Stream.concat(
                            confirmation(it),
                            Stream.ofNullable(it.previousEmail())
                                    .flatMap(previous ->
                                            notice(
                                                    it,
                                                    address(previous, it.locale()),
                                                    AccountEmail.EmailChange.to(it.email()))));
            case LinkRequest.PasswordResetRequested it ->
                    link(
                            it,
                            LinkRequest.PasswordResetRequested.LIFETIME,
                            address(it.email(), it.locale()),
                            new AccountEmail.PasswordReset(it.token(), it.first()));
            case LinkRequest.AccountClaimRequested it ->
                    link(
                            it,
                            LinkRequest.AccountClaimRequested.LIFETIME,
                            address(it.email(), it.locale()),
                            it.toGroup()
                                    ? new AccountEmail.AccountInvitation(it.token())
                                    : new AccountEmail.AccountClaim(it.token()));
            case LinkRequest.LoginLinkRequested it ->
                    link(
                            it,
                            LinkRequest.LoginLinkRequested.LIFETIME,
                            address(it.email(), it.locale()),
                            new AccountEmail.LoginLink(it.token()));
            case LinkRequest.StaffInvited it ->
                    link(
                            it,
                            LinkRequest.StaffInvited.LIFETIME,
                            address(it.email(), it.locale()),
                            new AccountEmail.StaffInvitation(it.token()));
            case LinkRequest.PasswordChanged it ->
                    notice(
                            it,
                            address(it.email(), it.locale()),
                            new AccountEmail.PasswordChanged(it.at()));
            case LinkRequest.PasskeyAdded it ->
                    notice(
                            it,
                            new Addressee.Customer(it.customerId()),
                            new AccountEmail.PasskeyAdded(it.at()));
            case LinkRequest.SecurityChangeMade _, LinkRequest.ReminderRequested _ ->
                    Stream.empty();
        };
    }

    private Stream<Email> confirmation(LinkRequest.EmailConfirmationRequested request) {
        var to = address(request.email(), request.locale());
        return Boolean.TRUE.equals(request.taken())
                ? notice(request, to, new AccountEmail.AccountExists(request.at()))
                : link(
                        request,
                        LinkRequest.EmailConfirmationRequested.LIFETIME,
                        to,
                        Boolean.TRUE.equals(request.subscription())
                                ? new AccountEmail.SubscriptionConfirmation(request.token())
                                : new AccountEmail.EmailConfirmation(request.token()));
    }

    private static Addressee address(String email, String locale) {
        return new Addressee.Address(email, Languages.closestTo(locale));
    }

    /// The email expires with its link.
    private Stream<Email> link(
            LinkRequest request, Duration lifetime, Addressee to, EmailContent.WithLink content) {
        var schedule = new Email.Schedule(request.at(), request.at().plus(lifetime));
        return Stream.of(new Email(emails.newId(), cause(request), null, to, content, schedule));
    }

    /// A security notice is sent however late it is.
    private Stream<Email> notice(LinkRequest request, Addressee to, EmailContent content) {
        return Stream.of(new Email(emails.newId(), cause(request), null, to, content));
    }

    private static String cause(LinkRequest request) {
        return request.customerId() + "/" + request.at();
    }
}
