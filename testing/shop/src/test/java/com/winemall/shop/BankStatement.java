package com.winemall.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferReference;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Today's statement of the merchant's account, as its bank would write it.
public final class BankStatement {

    private final Shop shop;
    private final LocalDate day;
    private final String account;
    private final List<Transfer> transfers = new ArrayList<>();

    private BankStatement(Shop shop) {
        this.shop = shop;
        this.day = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC);
        this.account =
                shop.merchant()
                        .read("/api/settings")
                        .at("/settings/paymentMethods/account/number")
                        .asString();
    }

    public static BankStatement of(Shop shop) {
        return new BankStatement(shop);
    }

    /// Adds a transfer that has the order's reference.
    public BankStatement credit(String payer, long won, Order order) {
        return credit(payer, won, referenceOf(order));
    }

    public BankStatement credit(String payer, long won, String text) {
        transfers.add(new Transfer(payer, won, text, false));
        return this;
    }

    /// Adds a debit that has the order's reference, and that the bank does not call a reversal.
    public BankStatement debit(long won, Order order) {
        transfers.add(new Transfer("WineMall Ltd", -won, referenceOf(order), false));
        return this;
    }

    public BankStatement reversal(String payer, long won) {
        transfers.add(new Transfer(payer, -won, "Reversal", true));
        return this;
    }

    private static String referenceOf(Order order) {
        return TransferReference.of(new OrderId(UUID.fromString(order.id()))).formatted();
    }

    public String camt() {
        return """
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
        <Id>1</Id><Acct><Id><Othr><Id>%s</Id></Othr></Id></Acct>
        %s</Stmt></BkToCstmrStmt></Document>
        """
                .formatted(
                        account, transfers.stream().map(this::entry).collect(Collectors.joining()));
    }

    private String entry(Transfer transfer) {
        return """
        <Ntry><Amt Ccy="KRW">%d</Amt><CdtDbtInd>%s</CdtDbtInd><RvslInd>%s</RvslInd>
        <Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>%s</Dt></BookgDt><NtryDtls><TxDtls>
        <RltdPties><Dbtr><Pty><Nm>%s</Nm></Pty></Dbtr></RltdPties>
        <RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
        """
                .formatted(
                        Math.abs(transfer.won()),
                        transfer.won() < 0 ? "DBIT" : "CRDT",
                        transfer.isReversal(),
                        day,
                        transfer.payer(),
                        transfer.text());
    }

    public String spreadsheet() {
        return transfers.stream()
                .map(it -> "%s,FROM %s %s,%d%n".formatted(day, it.payer(), it.text(), it.won()))
                .collect(Collectors.joining("", "Date,Description,Amount\n", ""));
    }

    /// Uploads it as camt.053, and returns the shop's response.
    public JsonNode upload() {
        var token = shop.merchant().login().token();
        return shop.gateway()
                .upload(
                        "/api/bank-statements",
                        token,
                        "application/octet-stream",
                        camt().getBytes(UTF_8))
                .expect(200)
                .body();
    }

    private record Transfer(String payer, long won, String text, boolean isReversal) {}
}
