package com.winemall.notification.staff;

import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.StaffMail;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailListener;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailRetention;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Writes mails about products. Their cause is the event, by product and version.
@Component
class ProductEventListener extends MailListener<ProductEvent> {

    private final MailRepository mails;

    ProductEventListener(MailRepository mails, MailRetention retention) {
        super(Topics.PRODUCT_EVENTS, "staff", retention);
        this.mails = mails;
    }

    @Override
    protected void handle(List<ProductEvent> events) {
        mails.write(events.stream().flatMap(this::mails).toList());
    }

    private Stream<Mail> mails(ProductEvent event) {
        return switch (event) {
            case ProductEvent.ReplenishmentFailed it ->
                    mail(
                            it,
                            it.stockManagerEmail(),
                            new StaffMail.ReplenishmentFailed(
                                    it.productId(),
                                    it.replenishmentId(),
                                    it.title(),
                                    it.quantity(),
                                    it.attempts(),
                                    it.lastError(),
                                    it.at()));
            case ProductEvent.AdSuspensionRequested it ->
                    mail(
                            it,
                            it.adManagerEmail(),
                            new StaffMail.AdSuspension(it.productId(), it.title(), it.at()));
            case ProductEvent.AdResumptionRequested it ->
                    mail(
                            it,
                            it.adManagerEmail(),
                            new StaffMail.AdResumption(it.productId(), it.title(), it.at()));
            case ProductEvent.PackSizeChanged _,
                    ProductEvent.StockDepleted _,
                    ProductEvent.StockReplenished _ ->
                    Stream.empty();
        };
    }

    /// @param address the manager's email address; absent if the product has no such manager
    private Stream<Mail> mail(ProductEvent event, @Nullable String address, MailContent content) {
        return Optional.ofNullable(address)
                .map(to ->
                        new Mail(
                                mails.newId(),
                                event.productId() + "/product/" + event.version(),
                                null,
                                new Addressee.Staff(to),
                                content))
                .stream();
    }
}
