package com.winemall.notification.waitlist;

import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Writes emails to customers on a campaign's waitlist, and about revoked coupons. A customer who
/// gets a coupon at once gets no email, because the response to the claim contains the code.
@Component
class CouponEmailListener extends EmailListener<CouponEvent> {

    private final EmailRepository emails;

    CouponEmailListener(EmailRepository emails, EmailRetention retention) {
        super(Topics.COUPON_EVENTS, "coupons", retention);
        this.emails = emails;
    }

    @Override
    protected void handle(List<CouponEvent> events) {
        emails.enqueue(events.stream().flatMap(this::emails).toList());
    }

    /// The cause contains the version: a coupon that is returned and assigned again is a new one.
    private Stream<Email> emails(CouponEvent event) {
        return switch (event) {
            case CouponEvent.CouponAssigned it when it.fromWaitlist() ->
                    Stream.of(
                            new Email(
                                    emails.newId(),
                                    it.campaignId() + "/coupon/" + it.version(),
                                    null,
                                    new Addressee.Customer(it.customerId()),
                                    new OfferEmail.CouponArrived(
                                            it.campaignName(), it.couponCode(), it.validUntil()),
                                    new Email.Schedule(it.at(), it.validUntil())));
            case CouponEvent.CouponWaitlisted it when it.campaignName() != null ->
                    notice(
                            it,
                            new OfferEmail.WaitStarted(
                                    it.campaignName(), it.position(), "/coupons", true, null));
            case CouponEvent.CouponWaitlistLeft it when it.closed() ->
                    notice(it, new OfferEmail.WaitlistClosed(it.campaignName(), true, null));
            case CouponEvent.CouponRevoked it ->
                    notice(it, new OfferEmail.CouponRevoked(it.campaignName()));
            case CouponEvent.CouponAssigned _,
                    CouponEvent.CouponWaitlisted _,
                    CouponEvent.CouponWaitlistLeft _ ->
                    Stream.empty();
        };
    }

    private Stream<Email> notice(CouponEvent event, EmailContent content) {
        return Stream.of(
                new Email(
                        emails.newId(),
                        event.campaignId() + "/notice/" + event.version(),
                        null,
                        new Addressee.Customer(event.customerId()),
                        content));
    }
}
