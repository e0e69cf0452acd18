package com.winemall.notification.order;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.WithdrawalStatementReceived;
import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.content.WithdrawalReceiptEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import com.winemall.starter.IdGenerator;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Addresses and schedules the emails about a withdrawal statement. The caller enqueues them.
@Component
public class WithdrawalStatementEmailScheduler {

    /// The places at which a space keeps email clients from turning a text into a link.
    private static final Pattern LINK_JOINT =
            Pattern.compile("[.。．｡@](?=\\p{Cf}*[\\p{L}\\p{N}])|:(?=/)");

    private final IdGenerator ids;
    private final CurrentSettings settings;

    WithdrawalStatementEmailScheduler(IdGenerator ids, CurrentSettings settings) {
        this.ids = ids;
        this.settings = settings;
    }

    public Stream<Email> of(WithdrawalStatementReceived statement) {
        return Stream.concat(
                statement.acknowledge() ? Stream.of(receipt(statement)) : Stream.empty(),
                toMerchant(statement));
    }

    /// The law wants the typed texts in the receipt, but they must not carry a stranger's links.
    private Email receipt(WithdrawalStatementReceived statement) {
        var customer = statement.customerId();
        return new Email(
                new EmailId(ids.next()),
                "withdrawal-statement/" + statement.statementId(),
                null,
                customer == null
                        ? new Addressee.Address(
                                statement.email(), Languages.closestTo(statement.locale()))
                        : new Addressee.Customer(customer),
                new WithdrawalReceiptEmail(
                        withoutLinks(statement.name()),
                        withoutLinks(statement.orderNumber()),
                        statement.email(),
                        statement.receivedAt()));
    }

    /// Started returns may hold a parcel, so the merchant hears of them at once. The statements to
    /// review share one email at the end of their hour, because anyone can submit them.
    private Stream<Email> toMerchant(WithdrawalStatementReceived statement) {
        if (statement.returnsStarted()) {
            return notice(statement.statementId(), statement.orderId(), null);
        }
        var due = statement.receivedAt().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        return statement.needsReview()
                ? notice(due, null, new Email.Schedule(due, null))
                : Stream.empty();
    }

    private Stream<Email> notice(
            Object key, @Nullable OrderId order, Email.@Nullable Schedule schedule) {
        return Stream.ofNullable(settings.get().merchant().email())
                .filter(address -> !address.isBlank())
                .map(address ->
                        new Email(
                                new EmailId(ids.next()),
                                "withdrawal-statement/" + key,
                                null,
                                new Addressee.Staff(address),
                                new StaffEmail.WithdrawalNotice(order),
                                schedule));
    }

    private static String withoutLinks(String text) {
        return LINK_JOINT.matcher(text).replaceAll("$0 ");
    }
}
