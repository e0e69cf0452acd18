package com.winemall.order.banktransfers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.prowidesoftware.swift.model.mx.MxCamt05300102;
import com.prowidesoftware.swift.model.mx.MxCamt05300108;
import com.prowidesoftware.swift.model.mx.dic.AccountIdentification4Choice;
import com.prowidesoftware.swift.model.mx.dic.AccountStatement2;
import com.prowidesoftware.swift.model.mx.dic.AccountStatement9;
import com.prowidesoftware.swift.model.mx.dic.ActiveOrHistoricCurrencyAndAmount;
import com.prowidesoftware.swift.model.mx.dic.AmountAndCurrencyExchange3;
import com.prowidesoftware.swift.model.mx.dic.AmountAndCurrencyExchangeDetails3;
import com.prowidesoftware.swift.model.mx.dic.BankToCustomerStatementV02;
import com.prowidesoftware.swift.model.mx.dic.BankToCustomerStatementV08;
import com.prowidesoftware.swift.model.mx.dic.BankTransactionCodeStructure4;
import com.prowidesoftware.swift.model.mx.dic.CashAccount20;
import com.prowidesoftware.swift.model.mx.dic.CashAccount39;
import com.prowidesoftware.swift.model.mx.dic.CreditDebitCode;
import com.prowidesoftware.swift.model.mx.dic.CreditorReferenceInformation2;
import com.prowidesoftware.swift.model.mx.dic.DateAndDateTime2Choice;
import com.prowidesoftware.swift.model.mx.dic.DateAndDateTimeChoice;
import com.prowidesoftware.swift.model.mx.dic.EntryDetails1;
import com.prowidesoftware.swift.model.mx.dic.EntryDetails9;
import com.prowidesoftware.swift.model.mx.dic.EntryStatus1Choice;
import com.prowidesoftware.swift.model.mx.dic.EntryStatus2Code;
import com.prowidesoftware.swift.model.mx.dic.EntryTransaction10;
import com.prowidesoftware.swift.model.mx.dic.EntryTransaction2;
import com.prowidesoftware.swift.model.mx.dic.GroupHeader42;
import com.prowidesoftware.swift.model.mx.dic.GroupHeader81;
import com.prowidesoftware.swift.model.mx.dic.Party40Choice;
import com.prowidesoftware.swift.model.mx.dic.PartyIdentification135;
import com.prowidesoftware.swift.model.mx.dic.PartyIdentification32;
import com.prowidesoftware.swift.model.mx.dic.RemittanceInformation16;
import com.prowidesoftware.swift.model.mx.dic.RemittanceInformation5;
import com.prowidesoftware.swift.model.mx.dic.ReportEntry10;
import com.prowidesoftware.swift.model.mx.dic.ReportEntry2;
import com.prowidesoftware.swift.model.mx.dic.StructuredRemittanceInformation16;
import com.prowidesoftware.swift.model.mx.dic.StructuredRemittanceInformation7;
import com.prowidesoftware.swift.model.mx.dic.TransactionParties6;
import com.prowidesoftware.swift.model.mx.dic.TransactionParty2;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Lets Prowide's library write a statement in camt.053, so that the shop's reader is tested with
/// XML that it has not shaped.
final class ProwideStatement {

    private final LocalDate day;
    private final List<Entry> entries = new ArrayList<>();
    private String account;

    ProwideStatement(String iban, LocalDate day) {
        this.account = iban;
        this.day = day;
    }

    /// The following entries belong to a further statement in the same file.
    ProwideStatement account(String iban) {
        account = iban;
        return this;
    }

    /// Several transfers are one batch.
    ProwideStatement credit(Transfer... transfers) {
        return add(Kind.CREDIT, "KRW", transfers);
    }

    ProwideStatement add(Kind kind, String currency, Transfer... transfers) {
        var bankReference = UUID.randomUUID().toString().substring(0, 23);
        entries.add(new Entry(account, kind, currency, bankReference, List.of(transfers)));
        return this;
    }

    byte[] inVersion(String version) {
        return (version.equals("02") ? version02() : version08()).getBytes(UTF_8);
    }

    private String version02() {
        var now = day.atStartOfDay().atOffset(ZoneOffset.UTC);
        var message = new BankToCustomerStatementV02();
        message.setGrpHdr(new GroupHeader42().setMsgId("1").setCreDtTm(now));
        for (var iban : accounts()) {
            var statement = new AccountStatement2().setId("1").setCreDtTm(now);
            statement.setAcct(
                    new CashAccount20().setId(new AccountIdentification4Choice().setIBAN(iban)));
            entriesOf(iban).forEach(it -> statement.addNtry(entry02(it)));
            message.addStmt(statement);
        }
        return new MxCamt05300102().setBkToCstmrStmt(message).message();
    }

    private ReportEntry2 entry02(Entry entry) {
        var details = new EntryDetails1();
        for (var transfer : entry.transfers()) {
            var remittance = new RemittanceInformation5();
            transfer.lines().forEach(remittance::addUstrd);
            if (transfer.reference() != null) {
                remittance.addStrd(
                        new StructuredRemittanceInformation7()
                                .setCdtrRefInf(transfer.structured()));
            }
            var amount =
                    new AmountAndCurrencyExchangeDetails3().setAmt(entry.money(transfer.amount()));
            var payer = new PartyIdentification32().setNm(transfer.payer());
            details.addTxDtls(
                    new EntryTransaction2()
                            .setAmtDtls(new AmountAndCurrencyExchange3().setTxAmt(amount))
                            .setRltdPties(new TransactionParty2().setDbtr(payer))
                            .setRmtInf(remittance));
        }
        return new ReportEntry2()
                .setAmt(entry.total())
                .setCdtDbtInd(entry.direction())
                .setRvslInd(entry.kind() == Kind.REVERSAL)
                .setSts(EntryStatus2Code.valueOf(entry.status()))
                .setBookgDt(new DateAndDateTimeChoice().setDt(day))
                .setAcctSvcrRef(entry.bankReference())
                .setBkTxCd(new BankTransactionCodeStructure4())
                .addNtryDtls(details);
    }

    private String version08() {
        var now = day.atStartOfDay().atOffset(ZoneOffset.UTC);
        var message = new BankToCustomerStatementV08();
        message.setGrpHdr(new GroupHeader81().setMsgId("1").setCreDtTm(now));
        for (var iban : accounts()) {
            var statement = new AccountStatement9().setId("1").setCreDtTm(now);
            statement.setAcct(
                    new CashAccount39().setId(new AccountIdentification4Choice().setIBAN(iban)));
            entriesOf(iban).forEach(it -> statement.addNtry(entry08(it)));
            message.addStmt(statement);
        }
        return new MxCamt05300108().setBkToCstmrStmt(message).message();
    }

    private ReportEntry10 entry08(Entry entry) {
        var details = new EntryDetails9();
        for (var transfer : entry.transfers()) {
            var remittance = new RemittanceInformation16();
            transfer.lines().forEach(remittance::addUstrd);
            if (transfer.reference() != null) {
                remittance.addStrd(
                        new StructuredRemittanceInformation16()
                                .setCdtrRefInf(transfer.structured()));
            }
            var payer =
                    new Party40Choice()
                            .setPty(new PartyIdentification135().setNm(transfer.payer()));
            details.addTxDtls(
                    new EntryTransaction10()
                            .setAmt(entry.money(transfer.amount()))
                            .setCdtDbtInd(entry.direction())
                            .setRltdPties(new TransactionParties6().setDbtr(payer))
                            .setRmtInf(remittance));
        }
        return new ReportEntry10()
                .setAmt(entry.total())
                .setCdtDbtInd(entry.direction())
                .setRvslInd(entry.kind() == Kind.REVERSAL)
                .setSts(new EntryStatus1Choice().setCd(entry.status()))
                .setBookgDt(new DateAndDateTime2Choice().setDt(day))
                .setAcctSvcrRef(entry.bankReference())
                .setBkTxCd(new BankTransactionCodeStructure4())
                .addNtryDtls(details);
    }

    private List<String> accounts() {
        return entries.stream().map(Entry::account).distinct().toList();
    }

    private List<Entry> entriesOf(String iban) {
        return entries.stream().filter(it -> it.account().equals(iban)).toList();
    }

    enum Kind {
        CREDIT,
        PENDING,
        DEBIT,
        REVERSAL
    }

    /// @param amount in major units
    /// @param reference for the field of a creditor reference
    /// @param lines of free text
    record Transfer(String payer, long amount, @Nullable String reference, List<String> lines) {

        static Transfer withText(String payer, long amount, String... lines) {
            return new Transfer(payer, amount, null, List.of(lines));
        }

        CreditorReferenceInformation2 structured() {
            return new CreditorReferenceInformation2().setRef(reference);
        }
    }

    private record Entry(
            String account,
            Kind kind,
            String currency,
            String bankReference,
            List<Transfer> transfers) {

        ActiveOrHistoricCurrencyAndAmount total() {
            return money(transfers.stream().mapToLong(Transfer::amount).sum());
        }

        ActiveOrHistoricCurrencyAndAmount money(long amount) {
            return new ActiveOrHistoricCurrencyAndAmount()
                    .setCcy(currency)
                    .setValue(BigDecimal.valueOf(amount));
        }

        CreditDebitCode direction() {
            return kind == Kind.DEBIT || kind == Kind.REVERSAL
                    ? CreditDebitCode.DBIT
                    : CreditDebitCode.CRDT;
        }

        String status() {
            return kind == Kind.PENDING ? "PDNG" : "BOOK";
        }
    }
}
