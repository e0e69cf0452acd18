package com.winemall.order.banktransfers;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.Decision;
import com.winemall.order.banktransfers.BankTransfer.Match;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.BankTransfer.NotCountedReason;
import com.winemall.order.banktransfers.BankTransfer.Part;
import com.winemall.order.banktransfers.BankTransfer.SecondText;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.banktransfers.BankTransfer.Upload;
import com.winemall.order.orders.BuyerRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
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
            new SqlTable<>(
                    "bank_transfer",
                    "id",
                    List.of(
                            column("id", "uuid", BankTransfer::id),
                            column("booked_on", "date", it -> it.line().bookedOn()),
                            column("booked_at", "time", it -> it.line().bookedAt()),
                            column("amount", "bigint", it -> it.line().amount()),
                            column("currency", "text", it -> it.line().currency()),
                            column("payer", "text", it -> it.line().payer()),
                            column("remittance", "text", it -> it.line().remittance()),
                            column("text_hash", "text", BankTransfer::textHash),
                            column("bank_reference", "text", it -> it.line().bankReference()),
                            column("order_numbers", "text", BankTransfer::orderNumbers),
                            column("not_counted_reason", "text", BankTransfer::notCountedReason),
                            column("state", "text", BankTransfer::state),
                            column("order_id", "uuid", it -> part(it.match(), Match::orderId)),
                            column("matched_by", "text", it -> part(it.match(), Match::by)),
                            column("customer_id", "uuid", BankTransfer::customerId),
                            column(
                                    "second_text",
                                    "text",
                                    it -> part(it.secondText(), SecondText::text)),
                            column(
                                    "second_uploaded_by",
                                    "text",
                                    it -> part(it.secondText(), SecondText::uploadedBy)),
                            column("first_part_id", "uuid", it -> part(it.part(), Part::firstId)),
                            column(
                                    "whole_amount",
                                    "bigint",
                                    it -> part(it.part(), Part::wholeAmount)),
                            column("uploaded_by", "text", it -> it.upload().by()),
                            column("uploaded_at", "timestamptz", it -> it.upload().at()),
                            column("only_uploader", "uuid", it -> it.upload().onlyBy()),
                            column(
                                    "entry_id",
                                    "uuid",
                                    it -> part(it.decision(), Decision::entryId)),
                            column("decided_by", "text", it -> part(it.decision(), Decision::by)),
                            column(
                                    "decided_at",
                                    "timestamptz",
                                    it -> part(it.decision(), Decision::at))));

    private static final String SELECT = "select " + TABLE.names() + " from bank_transfer ";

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
                        SELECT
                                + "where state = any(:states::text[]) order by decided_at desc,"
                                + PROCESSING_ORDER
                                + " offset :offset limit :size")
                .param("states", texts(states, it -> it))
                .param("offset", offset)
                .param("size", size)
                .query(BankTransferRepository::transfer)
                .list();
    }

    long count(Set<State> states) {
        return jdbc.sql("select count(*) from bank_transfer where state = any(:states::text[])")
                .param("states", texts(states, it -> it))
                .query(Long.class)
                .single();
    }

    private List<BankTransfer> where(String condition, Collection<?> values) {
        return jdbc.sql(SELECT + "where " + condition + " order by" + PROCESSING_ORDER)
                .param("values", texts(values, it -> it))
                .query(BankTransferRepository::transfer)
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

    private static <T> @Nullable Object part(
            @Nullable T whole, Function<T, @Nullable Object> part) {
        return whole == null ? null : part.apply(whole);
    }

    private static BankTransfer transfer(ResultSet row, int number) throws SQLException {
        var order = row.getObject("order_id", UUID.class);
        var notCountedReason = row.getString("not_counted_reason");
        var decidedBy = row.getString("decided_by");
        var secondText = row.getString("second_text");
        var firstPart = row.getObject("first_part_id", UUID.class);
        return new BankTransfer(
                row.getObject("id", UUID.class),
                RecordMapper.read(row, StatementLine.class),
                row.getString("text_hash"),
                row.getString("order_numbers"),
                notCountedReason == null ? null : NotCountedReason.valueOf(notCountedReason),
                order == null
                        ? null
                        : new Match(
                                new OrderId(order), MatchedBy.valueOf(row.getString("matched_by"))),
                user(row, "customer_id"),
                new Upload(
                        row.getString("uploaded_by"),
                        instant(row, "uploaded_at"),
                        user(row, "only_uploader")),
                decidedBy == null
                        ? null
                        : new Decision(
                                decidedBy,
                                instant(row, "decided_at"),
                                row.getObject("entry_id", UUID.class)),
                secondText == null
                        ? null
                        : new SecondText(secondText, row.getString("second_uploaded_by")),
                firstPart == null ? null : new Part(firstPart, row.getLong("whole_amount")));
    }

    private static @Nullable CustomerId user(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, UUID.class))
                .map(CustomerId::new)
                .orElse(null);
    }
}
