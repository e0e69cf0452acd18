package com.winemall.notification.waitlist;

import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.OfferMail;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailListener;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailRetention;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Writes mails to customers on a campaign's waitlist. A customer who gets a coupon at once gets no
/// mail, because the response to the claim contains the code.
@Component
class CouponMailListener extends MailListener<CouponEvent> {

    private final MailRepository mails;

    CouponMailListener(MailRepository mails, MailRetention retention) {
        super(Topics.COUPON_EVENTS, "coupons", retention);
        this.mails = mails;
    }

    @Override
    protected void handle(List<CouponEvent> events) {
        mails.write(events.stream().flatMap(this::mails).toList());
    }

    /// The cause contains the version: a coupon that is given back and assigned again is a new one.
    private Stream<Mail> mails(CouponEvent event) {
        return switch (event) {
            case CouponEvent.CouponAssigned it when it.fromWaitlist() ->
                    Stream.of(
                            new Mail(
                                    mails.newId(),
                                    it.campaignId() + "/coupon/" + it.version(),
                                    null,
                                    new Addressee.Customer(it.customerId()),
                                    new OfferMail.CouponArrived(
                                            it.campaignName(), it.couponCode(), it.validUntil()),
                                    new Mail.Schedule(it.at(), it.validUntil())));
            case CouponEvent.CouponWaitlisted it when it.campaignName() != null ->
                    aboutWaitlist(
                            it,
                            new OfferMail.WaitStarted(
                                    it.campaignName(), it.position(), "/coupons", true, null));
            case CouponEvent.CouponWaitlistLeft it when it.closed() ->
                    aboutWaitlist(it, new OfferMail.WaitlistClosed(it.campaignName(), true, null));
            case CouponEvent.CouponAssigned _,
                    CouponEvent.CouponWaitlisted _,
                    CouponEvent.CouponWaitlistLeft _ ->
                    Stream.empty();
        };
    }

    private Stream<Mail> aboutWaitlist(CouponEvent event, MailContent content) {
        return Stream.of(
                new Mail(
                        mails.newId(),
                        event.campaignId() + "/notice/" + event.version(),
                        null,
                        new Addressee.Customer(event.customerId()),
                        content));
    }
}
