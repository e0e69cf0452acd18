package com.winemall.notification.staff;

import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Writes emails about products. Their cause is the event, by product and version.
@Component
class ProductEventListener extends EmailListener<ProductEvent> {

    private final EmailRepository emails;

    ProductEventListener(EmailRepository emails, EmailRetention retention) {
        super(Topics.PRODUCT_EVENTS, "staff", retention);
        this.emails = emails;
    }

    @Override
    protected void handle(List<ProductEvent> events) {
        emails.enqueue(events.stream().flatMap(this::emails).toList());
    }

    private Stream<Email> emails(ProductEvent event) {
        return switch (event) {
            case ProductEvent.ReplenishmentFailed it ->
                    email(
                            it,
                            it.stockManagerEmail(),
                            new StaffEmail.ReplenishmentFailed(
                                    it.productId(),
                                    it.replenishmentId(),
                                    it.title(),
                                    it.quantity(),
                                    it.attempts(),
                                    it.lastError(),
                                    it.at()));
            case ProductEvent.AdSuspensionRequested it ->
                    email(
                            it,
                            it.adManagerEmail(),
                            new StaffEmail.AdSuspension(it.productId(), it.title(), it.at()));
            case ProductEvent.AdResumptionRequested it ->
                    email(
                            it,
                            it.adManagerEmail(),
                            new StaffEmail.AdResumption(it.productId(), it.title(), it.at()));
            case ProductEvent.PackSizeChanged _,
                    ProductEvent.StockDepleted _,
                    ProductEvent.StockReplenished _ ->
                    Stream.empty();
        };
    }

    /// @param address the manager's email address; absent if the product has no such manager
    private Stream<Email> email(
            ProductEvent event, @Nullable String address, EmailContent content) {
        return Optional.ofNullable(address)
                .map(to ->
                        new Email(
                                emails.newId(),
                                event.productId() + "/product/" + event.version(),
                                null,
                                new Addressee.Staff(to),
                                content))
                .stream();
    }
}
