package com.winemall.order.banktransfers.files;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.files.BankStatement.Item;
import com.winemall.order.banktransfers.files.BankStatement.Kind;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One booking (`Ntry`) of a camt document. It is one transfer, or a batch with a `TxDtls` for
/// each. Where two paths are tried, versions 02 and 08 differ.
record CamtEntry(XmlElement entry, String account) {

    private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}(\\.\\d{0,9})?|\\.\\d{1,9}");

    /// What banks write where a reference is required and there is none.
    private static final Set<String> NO_REFERENCE = Set.of("NOTPROVIDED", "NONREF");

    /// The codes for a returned transfer, a recalled transfer and an unpaid direct debit.
    private static final Set<String> RETURN_CODES = Set.of("RRTN", "RPCR", "UPDD");

    private static final XmlElement NO_DETAILS = new XmlElement("TxDtls", "", "", List.of());

    void addTo(BankStatement statement) {
        var status = entry.first("Sts/Cd", "Sts/Prtry", "Sts");
        if (account.isEmpty() || status.isEmpty()) {
            throw StatementError.DAMAGED_STATEMENT.problem();
        }
        var details = entry.all("NtryDtls/TxDtls").toList();
        if (!status.equals("BOOK")) {
            statement.skipPending();
        } else if (details.size() > 1 || isAnnouncedAsBatch()) {
            addBatch(details, statement);
        } else {
            // The entry has what was booked. Its details may have the amount before a fee.
            var only = details.isEmpty() ? NO_DETAILS : details.getFirst();
            var texts = Stream.concat(textsOf(only), entry.texts("AddtlNtryInf"));
            statement.add(item(only, total(), kindOf(only, total()), texts));
        }
    }

    private boolean isAnnouncedAsBatch() {
        return entry.texts("NtryDtls/Btch/NbOfTxs").anyMatch(it -> !it.matches("0*[01]"));
    }

    private void addBatch(List<XmlElement> details, BankStatement statement) {
        var total = total();
        var amounts = details.stream().flatMap(it -> amountOf(it, total).stream()).toList();
        if (amounts.size() != details.size()
                || amounts.stream().mapToLong(Amount::units).sum() != total.units()) {
            statement.add(wholeBatch(details, total));
            return;
        }
        for (int i = 0; i < details.size(); i++) {
            var transfer = details.get(i);
            var amount = amounts.get(i);
            statement.add(item(transfer, amount, kindOf(transfer, amount), textsOf(transfer)));
        }
    }

    private Item wholeBatch(List<XmlElement> details, Amount total) {
        var texts = entry.texts("AddtlNtryInf");
        if (isCredit(entry)) {
            return item(NO_DETAILS, total, isReversal(entry) ? Kind.REVERSAL : Kind.BATCH, texts);
        }
        boolean isReversal = isReversal(entry) || details.stream().anyMatch(CamtEntry::isReversal);
        var withNumbers =
                details.stream()
                        .map(it -> textsOf(it).collect(Collectors.joining(" ")))
                        .filter(it -> !OrderId.numbersIn(it).isEmpty());
        return item(
                NO_DETAILS,
                total,
                isReversal ? Kind.REVERSAL : Kind.DEBIT,
                Stream.concat(texts, withNumbers));
    }

    private Amount total() {
        return entry.all("Amt")
                .findFirst()
                .map(it -> Amount.of(it, isCredit(entry)))
                .orElseThrow(StatementError.DAMAGED_STATEMENT::problem);
    }

    /// Returns empty if the transfer has no amount in the currency of its batch.
    private Optional<Amount> amountOf(XmlElement transfer, Amount total) {
        boolean isCredit = isCredit(transfer.first("CdtDbtInd").isEmpty() ? entry : transfer);
        return Stream.of("Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt")
                .flatMap(transfer::all)
                .filter(it -> it.currency().equals(total.currency().getCurrencyCode()))
                .findFirst()
                .map(it -> Amount.of(it, isCredit));
    }

    private static boolean isCredit(XmlElement booking) {
        var direction = booking.first("CdtDbtInd");
        if (!direction.equals("CRDT") && !direction.equals("DBIT")) {
            throw StatementError.DAMAGED_STATEMENT.problem();
        }
        return direction.equals("CRDT");
    }

    private Kind kindOf(XmlElement transfer, Amount amount) {
        if (isReversal(entry) || isReversal(transfer)) {
            return Kind.REVERSAL;
        }
        return amount.units() < 0 ? Kind.DEBIT : Kind.CREDIT;
    }

    /// Many banks do not set the indicator for a transfer that has come back.
    private static boolean isReversal(XmlElement booking) {
        return Set.of("true", "1").contains(booking.first("RvslInd"))
                || booking.all("RtrInf").findAny().isPresent()
                || RETURN_CODES.contains(booking.first("BkTxCd/Domn/Fmly/SubFmlyCd"));
    }

    private static Stream<String> textsOf(XmlElement transfer) {
        return transfer.texts(
                        "RmtInf/Strd/CdtrRefInf/Ref",
                        "RmtInf/Ustrd",
                        "RmtInf/Strd/RfrdDocInf/Nb",
                        "RmtInf/Strd/AddtlRmtInf",
                        "Refs/EndToEndId",
                        "AddtlTxInf")
                .filter(it -> !NO_REFERENCE.contains(it));
    }

    private Item item(XmlElement transfer, Amount amount, Kind kind, Stream<String> texts) {
        var party = kind == Kind.DEBIT ? "Cdtr" : "Dbtr";
        var payer =
                transfer.first(
                        "RltdPties/" + party + "/Pty/Nm",
                        "RltdPties/" + party + "/Nm",
                        "RltdPties/Ultmt" + party + "/Pty/Nm",
                        "RltdPties/Ultmt" + party + "/Nm");
        var text = texts.distinct().collect(Collectors.joining(" "));
        var bankReference =
                Stream.concat(transfer.texts("Refs/AcctSvcrRef"), entry.texts("AcctSvcrRef"))
                        .filter(it -> !NO_REFERENCE.contains(it))
                        .findFirst();
        return new Item(
                new StatementLine(
                                bookedOn(),
                                null,
                                amount.units(),
                                amount.currency(),
                                payer,
                                text,
                                bankReference.orElse(null))
                        .withReferencesIn(text),
                kind,
                account);
    }

    /// The day is taken as the bank has written it, so that it agrees with the bank's spreadsheet.
    private LocalDate bookedOn() {
        var date = entry.first("BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm");
        try {
            return LocalDate.parse(date.substring(0, Math.min(date.length(), 10)));
        } catch (DateTimeParseException _) {
            throw StatementError.DAMAGED_STATEMENT.problem();
        }
    }

    /// @param units the amount in minor units; negative for a debit
    private record Amount(long units, Currency currency) {

        static Amount of(XmlElement amount, boolean isCredit) {
            var currency =
                    BankStatement.currency(amount.currency())
                            .filter(_ -> DECIMAL.matcher(amount.text()).matches())
                            .orElseThrow(StatementError.UNREADABLE_AMOUNT::problem);
            long units =
                    BankStatement.minorUnits(new BigDecimal(amount.text()), currency)
                            .orElseThrow(StatementError.UNREADABLE_AMOUNT::problem);
            return new Amount(isCredit ? units : -units, currency);
        }
    }
}
