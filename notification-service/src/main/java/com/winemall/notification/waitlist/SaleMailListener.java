package com.winemall.notification.waitlist;

import com.winemall.contracts.Units;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.OfferMail;
import com.winemall.notification.content.Quantity;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailListener;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailRetention;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Writes mails to customers on the waitlists of sales and on the lists of allocations, and to the
/// entrants of ballots. Customers who are served get a mail about their order instead.
///
/// The message about a position on a waitlist is held back during a rush, so it can arrive after the
/// waitlist has ended or the sale was cancelled. `OutdatedMails` finds such a mail, and relies on
/// the format of its cause to do so.
@Component
class SaleMailListener extends MailListener<SaleNotice> {

    private final MailRepository mails;

    SaleMailListener(MailRepository mails, MailRetention retention) {
        super(Topics.ORDER_NOTICES, "sales", retention);
        this.mails = mails;
    }

    @Override
    protected void handle(List<SaleNotice> notices) {
        mails.write(notices.stream().map(this::mail).toList());
    }

    private static List<OfferMail.Share> shares(List<SaleNotice.OfferedShare> shares) {
        return shares.stream()
                .map(it ->
                        new OfferMail.Share(
                                it.productId(),
                                it.wine(),
                                it.quantity(),
                                new Amount(it.price()),
                                it.packSize(),
                                it.unitMl()))
                .toList();
    }

    private static List<OfferMail.EnteredItem> items(List<SaleNotice.EnteredItem> items) {
        return items.stream()
                .map(it ->
                        new OfferMail.EnteredItem(
                                it.wine(), new Quantity(new Units(it.quantity()), it.packSize())))
                .toList();
    }

    private Mail mail(SaleNotice notice) {
        return new Mail(
                mails.newId(),
                notice.saleId() + "/notice/" + notice.ticket(),
                null,
                new Addressee.Customer(notice.customerId()),
                switch (notice) {
                    case SaleNotice.SaleCancelled it ->
                            new OfferMail.SaleCancelled(
                                    it.saleName(), it.message(), it.wine(), it.ticket() > 0);
                    case SaleNotice.WaitlistJoined it ->
                            new OfferMail.WaitStarted(
                                    it.saleName(),
                                    it.position(),
                                    "/sales/" + it.saleId(),
                                    false,
                                    it.wine());
                    case SaleNotice.WaitlistClosed it ->
                            new OfferMail.WaitlistClosed(it.saleName(), false, it.wine());
                    case SaleNotice.AllocationOffered it ->
                            new OfferMail.AllocationOffered(
                                    it.saleName(),
                                    shares(it.shares()),
                                    it.minimumBottles(),
                                    it.until(),
                                    it.message());
                    case SaleNotice.AllocationEnding it ->
                            new OfferMail.AllocationReminder(
                                    it.saleName(),
                                    shares(it.shares()),
                                    it.minimumBottles(),
                                    it.until());
                    case SaleNotice.AllocationWithdrawn it ->
                            new OfferMail.AllocationWithdrawn(it.saleName(), it.wine());
                    case SaleNotice.BallotEntered it ->
                            new OfferMail.BallotEntered(
                                    it.saleName(),
                                    "/sales/" + it.saleId(),
                                    items(it.items()),
                                    it.at(),
                                    it.listClosesAt(),
                                    it.drawAt(),
                                    it.receipt());
                    case SaleNotice.BallotEntryWithdrawn it ->
                            new OfferMail.BallotEntryWithdrawn(
                                    it.saleName(), "/sales/" + it.saleId(), it.at());
                    case SaleNotice.BallotListed it ->
                            new OfferMail.BallotListed(
                                    it.saleName(),
                                    "/sales/" + it.saleId(),
                                    it.listHash(),
                                    it.drawAt(),
                                    it.receipt());
                    case SaleNotice.BallotLost it ->
                            new OfferMail.BallotLost(
                                    it.saleName(),
                                    "/sales/" + it.saleId(),
                                    it.until(),
                                    it.excluded(),
                                    it.wine());
                    case SaleNotice.BallotWinReduced it ->
                            new OfferMail.BallotWinReduced(
                                    it.saleName(),
                                    "/sales/" + it.saleId(),
                                    it.getsSome(),
                                    it.until(),
                                    it.wine());
                    case SaleNotice.BallotEntryExcluded it ->
                            new OfferMail.BallotEntryExcluded(
                                    it.saleName(),
                                    "/sales/" + it.saleId(),
                                    it.reason(),
                                    it.until());
                    case SaleNotice.BallotEntryReadmitted it ->
                            new OfferMail.BallotEntryReadmitted(
                                    it.saleName(), "/sales/" + it.saleId());
                    case SaleNotice.AllocationRequestNotGranted it ->
                            new OfferMail.AllocationRequestNotGranted(it.saleName(), it.wine());
                },
                scheduleOf(notice));
    }

    private static Mail.@Nullable Schedule scheduleOf(SaleNotice notice) {
        if (notice instanceof SaleNotice.WaitlistJoined it) {
            return Mail.Schedule.ofWaitlistPosition(it.at(), it.position());
        }
        // A reminder is pointless after the end.
        return notice instanceof SaleNotice.AllocationEnding it
                ? new Mail.Schedule(it.at(), it.until())
                : null;
    }
}
