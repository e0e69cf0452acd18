package com.winemall.order.banktransfers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.Decision;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.SecondText;
import com.winemall.order.banktransfers.BankTransfer.Upload;
import com.winemall.order.banktransfers.files.StatementLine;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BankTransferTest {

    private final BankTransfer bare = transfer("VIR SEPA", null);
    private final BankTransfer proposed = transfer("vin", MatchedBy.NAME_AND_AMOUNT);
    private final BankTransfer named = transfer("7F50 D1A6", MatchedBy.ORDER_NUMBER);

    @Test
    void a_later_line_that_leads_to_an_order_is_a_second_text_and_only_a_proposal() {
        for (var later : List.of(named, proposed)) {
            var result = bare.mergedWith(later, true);

            assertThat(result.line()).isEqualTo(bare.line());
            assertThat(result.secondText())
                    .isEqualTo(new SecondText(later.line().allText(), "Staff"));
            assertThat(result.match())
                    .isEqualTo(
                            new Match(
                                    requireNonNull(later.match()).orderId(),
                                    MatchedBy.NAME_AND_AMOUNT));
        }
    }

    @Test
    void a_second_text_does_not_take_a_transfer_from_its_order() {
        var result = proposed.mergedWith(named, true);

        assertThat(result.match()).isEqualTo(proposed.match());
        assertThat(result.secondText()).isNotNull();
    }

    @Test
    void only_a_colleague_who_uploads_the_second_text_vouches_for_it() {
        var result = bare.mergedWith(proposed, true);

        assertThat(result.mergedWith(bare, true).upload().onlyBy())
                .isEqualTo(proposed.upload().onlyBy());
        assertThat(
                        result.mergedWith(transfer("vin", MatchedBy.NAME_AND_AMOUNT), true)
                                .upload()
                                .onlyBy())
                .isNull();
    }

    @Test
    void a_later_line_that_says_no_more_changes_nothing() {
        assertThat(named.mergedWith(bare, true)).isEqualTo(named);
        assertThat(named.mergedWith(proposed, true)).isEqualTo(named);
        assertThat(proposed.mergedWith(bare, true)).isEqualTo(proposed);
    }

    @Test
    void a_later_line_does_not_undo_what_staff_have_decided() {
        var dismissed = bare.dismissed(new Decision("Staff", Instant.EPOCH, null));
        var proposedAgain = transfer("merci", MatchedBy.NAME_AND_AMOUNT);

        assertThat(dismissed.mergedWith(named, true)).isEqualTo(dismissed);
        assertThat(proposed.unmatched().mergedWith(proposedAgain, true).match()).isNull();
    }

    /// Each transfer has an order, a customer and an uploader of its own.
    private static BankTransfer transfer(String text, @Nullable MatchedBy by) {
        var line =
                new StatementLine(
                        LocalDate.of(2027, 1, 5),
                        null,
                        4_500,
                        Currency.getInstance("EUR"),
                        "Eva Lang",
                        text,
                        null);
        return BankTransfer.uploaded(
                UUID.randomUUID(),
                line,
                String.join(" ", OrderId.numbersIn(text)),
                null,
                by == null ? null : new Match(new OrderId(UUID.randomUUID()), by),
                by == null ? null : new CustomerId(UUID.randomUUID()),
                new Upload("Staff", Instant.EPOCH, new CustomerId(UUID.randomUUID())));
    }
}
