package com.winemall.order.banktransfers;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.Decision;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.Part;
import com.winemall.order.banktransfers.BankTransfer.SecondText;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.banktransfers.BankTransfer.Upload;
import com.winemall.order.banktransfers.files.StatementLine;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The stored transfers. A transaction that changes any of them calls [#lock] first.
@Repository
class BankTransferRepository implements RetentionPolicyProvider {

    /// An upload leaves out older transfers, because they may have been stored and deleted before.
    static final int DEDUPLICATION_DAYS = 90;

    /// The two further days cover every time zone.
    private static final Duration RETENTION = Duration.ofDays(DEDUPLICATION_DAYS + 2);

    private static final SqlTable<BankTransfer> TABLE =
            SqlTable.of(
                            "bank_transfer",
                            "id",
                            RecordMapper.of(BankTransfer.class)
                                    .flatten(StatementLine.class, Match.class, Upload.class)
                                    .flatten(Decision.class, SecondText.class, Part.class)
                                    .rename("match.by", "matched_by")
                                    .rename("upload.by", "uploaded_by")
                                    .rename("upload.at", "uploaded_at")
                                    .rename("upload.onlyBy", "only_uploader")
                                    .rename("decision.by", "decided_by")
                                    .rename("decision.at", "decided_at")
                                    .rename("secondText.text", "second_text")
                                    .rename("secondText.uploadedBy", "second_uploaded_by")
                                    .rename("part.firstId", "first_part_id"))
                    .derive("currency", "text", it -> it.line().currency())
                    .derive("state", "text", BankTransfer::state);

    /// The order in which open transfers are listed and recorded. A mere proposal comes after the
    /// transfers that name their order, so that it is the one which is then too much.
    private static final String PROCESSING_ORDER =
            " matched_by is not distinct from 'NAME_AND_AMOUNT', booked_on, id";

    private final JdbcClient jdbc;
    private final BuyerRepository buyers;
    private final TransferInvolvementRecorder involvement;

    BankTransferRepository(
            JdbcClient jdbc, BuyerRepository buyers, TransferInvolvementRecorder involvement) {
        this.jdbc = jdbc;
        this.buyers = buyers;
        this.involvement = involvement;
    }

    /// Lets one change of transfers run at a time, until the end of the transaction. Reads do not
    /// wait. A transaction that also changes orders locks them first.
    void lock() {
        jdbc.sql("lock table bank_transfer in exclusive mode").update();
    }

    void store(Collection<BankTransfer> transfers) {
        TABLE.store(jdbc, transfers);
        involvement.stored(transfers);
    }

    /// Unknown ids are left out.
    List<BankTransfer> withIds(Collection<UUID> ids) {
        return where("id = any(:values::uuid[])", ids);
    }

    List<BankTransfer> withEntries(Collection<UUID> entryIds) {
        return where("entry_id = any(:values::uuid[])", entryIds);
    }

    List<BankTransfer> bookedOn(Collection<LocalDate> days) {
        return where("booked_on = any(:values::date[])", days);
    }

    /// Returns the open transfers that are matched to these orders.
    List<BankTransfer> matchedTo(Collection<OrderId> orders) {
        return where("state = 'MATCHED' and order_id = any(:values::uuid[])", orders);
    }

    /// Returns the debits that name an order or have the amount of one of these credits, also those
    /// that staff have dismissed.
    List<BankTransfer> reversalsOf(Collection<BankTransfer> credits) {
        return where(
                "amount < 0 and (order_numbers <> '' or -amount = any(:values::bigint[]))",
                credits.stream().map(BankTransfer::wholeAmount).toList());
    }

    /// Returns the stored debits with the amounts of these, except reversals.
    List<BankTransfer> debitsWithAmountsOf(Collection<BankTransfer> debits) {
        return where(
                "not_counted_reason in ('DEBIT', 'REFUND') and amount = any(:values::bigint[])",
                debits.stream().map(BankTransfer::wholeAmount).toList());
    }

    /// Returns the recorded credits that have the amounts of these reversals.
    List<BankTransfer> recordedWithAmountsOf(Collection<BankTransfer> reversals) {
        return where(
                "state = 'RECORDED' and -coalesce(whole_amount, amount) = any(:values::bigint[])",
                reversals.stream().map(BankTransfer::wholeAmount).toList());
    }

    /// Open transfers come in processing order, and of the others the one that was decided last is
    /// first.
    List<BankTransfer> page(Set<State> states, long offset, int size) {
        return jdbc.sql(
                        TABLE.select()
                                + "where state = any(:states::text[]) order by decided_at desc,"
                                + PROCESSING_ORDER
                                + " offset :offset limit :size")
                .param("states", texts(states, it -> it))
                .param("offset", offset)
                .param("size", size)
                .query(TABLE)
                .list();
    }

    long count(Set<State> states) {
        return jdbc.sql("select count(*) from bank_transfer where state = any(:states::text[])")
                .param("states", texts(states, it -> it))
                .query(Long.class)
                .single();
    }

    private List<BankTransfer> where(String condition, Collection<?> values) {
        return jdbc.sql(TABLE.select() + "where " + condition + " order by" + PROCESSING_ORDER)
                .param("values", texts(values, it -> it))
                .query(TABLE)
                .list();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "bank_transfer",
                        "uploaded_at < :before and booked_on < :before",
                        RETENTION),
                RetentionPolicy.removedBy((_, _, _) -> eraseFormerCustomers(), Duration.ZERO));
    }

    /// This scans all rows, because a transfer can also be uploaded after its customer's account
    /// was deleted.
    private int eraseFormerCustomers() {
        var named =
                jdbc.sql(
                                """
                                select distinct customer_id from bank_transfer
                                where customer_id is not null
                                  and (payer <> '' or remittance <> '' or second_text <> '')
                                """)
                        .query((row, _) -> new CustomerId(row.getObject(1, UUID.class)))
                        .list();
        var former = named.isEmpty() ? Set.<CustomerId>of() : buyers.findDeleted(named);
        return former.isEmpty()
                ? 0
                : jdbc.sql(
                                """
                                update bank_transfer
                                set payer = '', remittance = '', second_text = left(second_text, 0)
                                where customer_id = any(:left::uuid[])
                                """)
                        .param("left", texts(former, it -> it))
                        .update();
    }
}
