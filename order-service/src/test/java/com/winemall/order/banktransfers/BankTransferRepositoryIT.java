package com.winemall.order.banktransfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.banktransfers.BankTransfer.Decision;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.BankTransfer.Part;
import com.winemall.order.banktransfers.BankTransfer.SecondText;
import com.winemall.order.banktransfers.BankTransfer.Upload;
import com.winemall.order.banktransfers.files.StatementLine;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

@OrderServiceTest
@Transactional
class BankTransferRepositoryIT {

    private static final Instant NOON = Instant.parse("2027-01-05T12:00:00Z");

    @Test
    void transfers_with_and_without_optional_values_are_read_as_they_were_stored(
            @Autowired BankTransferRepository transfers) {
        var line =
                new StatementLine(
                        LocalDate.of(2027, 1, 4),
                        null,
                        4_500,
                        Currency.getInstance("EUR"),
                        "Eva Lang",
                        "Wine",
                        null);
        var bare =
                BankTransfer.uploaded(
                        UUID.randomUUID(),
                        line,
                        "",
                        null,
                        null,
                        null,
                        new Upload("Kim", NOON, null));
        var full =
                new BankTransfer(
                        UUID.randomUUID(),
                        line.with().bookedAt(LocalTime.of(9, 30)).bankReference("B-1").build(),
                        "hash",
                        "7F50D1A6",
                        NotCountedReason.BATCH,
                        new Match(new OrderId(UUID.randomUUID()), MatchedBy.ORDER_NUMBER),
                        new CustomerId(UUID.randomUUID()),
                        new Upload("Kim", NOON, new CustomerId(UUID.randomUUID())),
                        new Decision("Lee", NOON.plusSeconds(60), null),
                        new SecondText("Eva Lang 7F50D1A6", "Park"),
                        new Part(bare.id(), 9_000));

        transfers.store(List.of(bare, full));

        assertThat(transfers.withIds(List.of(bare.id(), full.id())))
                .containsExactlyInAnyOrder(bare, full);
    }
}
