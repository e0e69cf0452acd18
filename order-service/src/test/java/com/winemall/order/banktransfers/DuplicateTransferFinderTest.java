package com.winemall.order.banktransfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.files.StatementLine;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// All transfers here have the same day and amount, as those of a release have.
class DuplicateTransferFinderTest {

    @Test
    void equal_transfers_are_counted() {
        assertThat(newAmong(List.of(line("Kim", ""), line("Kim", "")), List.of(line("Kim", ""))))
                .hasSize(1);
        assertThat(newAmong(List.of(line("Kim", "")), List.of(line("Kim", ""), line("Kim", ""))))
                .isEmpty();
    }

    @Test
    void an_equal_transfer_in_a_file_that_continues_the_day_is_new() {
        var morning = List.of(line("Lee", ""), line("Kim", "7F50 D1A6"));
        var afternoon = List.of(line("Kim", "7F50 D1A6"), line("Park", ""));

        assertThat(newAmong(afternoon, morning)).isEqualTo(afternoon);

        var day = Stream.concat(morning.stream(), afternoon.stream()).toList();
        assertThat(List.of(morning, afternoon, day))
                .allSatisfy(file -> assertThat(newAmong(file, day)).isEmpty());
    }

    @Test
    void a_file_that_repeats_most_of_the_day_adds_only_its_other_transfers() {
        var stored = List.of(line("Lee", ""), line("Kim", ""), line("Choi", ""));
        var later = line("Park", "");

        assertThat(newAmong(List.of(line("Kim", ""), line("Choi", ""), later), stored))
                .containsExactly(later);
    }

    @Test
    void a_file_that_continues_the_day_repeats_a_transfer_with_the_same_time() {
        var stored = List.of(marked(null, 8), marked(null, 9));
        var later = marked(null, 10);

        assertThat(newAmong(List.of(marked(null, 9), later), stored)).containsExactly(later);
    }

    @Test
    void the_banks_reference_or_the_time_distinguishes_equal_transfers_of_two_files() {
        assertThat(newAmong(List.of(marked("b", null)), List.of(marked("a", null)))).hasSize(1);
        assertThat(newAmong(List.of(marked(null, 10)), List.of(marked(null, 9)))).hasSize(1);
    }

    @Test
    void a_transfer_without_a_mark_does_not_take_the_partner_of_one_that_has_it() {
        var stored = List.of(marked(null, null), marked("a", null));

        assertThat(newAmong(List.of(marked("a", null), marked("b", null)), stored)).isEmpty();
    }

    @Test
    void another_format_is_recognised_by_the_order_or_else_by_the_payer() {
        var fromSheet =
                List.of(
                        line("", "VIR SEPA SCI LES TILLEULS 7F50 D1A6"),
                        line("", "VIR SEPA M JUERGEN GROSS"),
                        line("", "VIR SEPA MME ZOE PETIT"));
        var stranger = line("Eva Lang", "vin");
        var otherOrder = line("Les Tilleuls", "0000 1111");
        var fromCamt =
                List.of(
                        stranger,
                        otherOrder,
                        line("Tilleuls Immobilier", "7F50 D1A6"),
                        line("Groß, Jürgen", "merci"),
                        line("Zoé Petit", "2222 3333"));

        assertThat(newAmong(fromCamt, fromSheet)).containsExactly(stranger, otherOrder);
    }

    @Test
    void a_transfer_to_another_account_is_recognised_only_by_its_order() {
        var elsewhere = List.of(onOtherAccount(line("Eva Lang", "7F50 D1A6")));
        var samePayer = List.of(line("Eva Lang", "vin"));

        assertThat(newAmong(samePayer, elsewhere)).hasSize(1);
        assertThat(newAmong(elsewhere, samePayer)).hasSize(1);
        assertThat(newAmong(List.of(line("", "VIR 7F50 D1A6")), elsewhere)).isEmpty();
    }

    @Test
    void a_name_of_one_word_has_to_be_the_payers_whole_name() {
        assertThat(Name.of("김 서연").isThatOf(Name.of("김서연12"))).isTrue();
        assertThat(Name.of("Jean").isThatOf(Name.of("M JEAN DURAND"))).isFalse();
        assertThat(Name.of("!").isThatOf(Name.of(""))).isFalse();
    }

    @Test
    void an_account_is_recognised_by_its_domestic_number() {
        var iban = "IBAN DE89 3704 0044 0532 0130 00";

        assertThat(UploadStatementHandler.isSameAccount("0532013000", iban)).isTrue();
        assertThat(UploadStatementHandler.isSameAccount("532013001", iban)).isFalse();
        assertThat(UploadStatementHandler.isSameAccount("110-123456", "1101234567")).isFalse();
    }

    private static List<BankTransfer> newAmong(List<BankTransfer> file, List<BankTransfer> stored) {
        var known = DuplicateTransferFinder.among(file, stored);
        return file.stream().filter(it -> !known.containsKey(it.id())).toList();
    }

    private static BankTransfer line(String payer, String text) {
        return transfer(payer, text, null, null);
    }

    private static BankTransfer onOtherAccount(BankTransfer it) {
        return BankTransfer.uploaded(
                it.id(),
                it.line(),
                it.orderNumbers(),
                BankTransfer.NotCountedReason.OTHER_ACCOUNT,
                it.match(),
                it.customerId(),
                it.upload());
    }

    private static BankTransfer marked(@Nullable String bankReference, @Nullable Integer hour) {
        return transfer("Kim", "", bankReference, hour == null ? null : LocalTime.of(hour, 0));
    }

    private static BankTransfer transfer(
            String payer, String text, @Nullable String bankReference, @Nullable LocalTime time) {
        var line =
                new StatementLine(
                        LocalDate.of(2027, 1, 5),
                        time,
                        4_500,
                        Currency.getInstance("EUR"),
                        payer,
                        text,
                        bankReference);
        return BankTransfer.uploaded(
                UUID.randomUUID(),
                line,
                String.join(" ", OrderId.numbersIn(text)),
                null,
                null,
                null,
                new BankTransfer.Upload("Staff", Instant.EPOCH, null));
    }
}
