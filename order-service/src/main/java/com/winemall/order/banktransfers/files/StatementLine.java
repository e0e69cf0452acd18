package com.winemall.order.banktransfers.files;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.order.TransferReference;
import com.winemall.starter.secret.Sha256;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A credit or a debit, as a bank statement of any format has it. The payer's account and address
/// are never read.
///
/// @param bookedAt the booking time to the minute, if the spreadsheet includes it
/// @param amount the amount in minor units of its currency; negative for a debit
/// @param payer the payer's name, or a debit's recipient; empty if the statement has none
/// @param remittance the reference and all other texts of the transfer
/// @param bankReference what the bank calls this booking, if the statement has it
@RecordBuilder
public record StatementLine(
        LocalDate bookedOn,
        @Nullable LocalTime bookedAt,
        long amount,
        Currency currency,
        String payer,
        String remittance,
        @Nullable String bankReference)
        implements StatementLineBuilder.With {

    private static final int NAME_LENGTH_MAX = 140;
    private static final int TEXT_LENGTH_MAX = 500;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Cc}]+");

    public StatementLine {
        payer = normalize(payer, NAME_LENGTH_MAX);
        remittance = normalize(remittance, TEXT_LENGTH_MAX);
        bankReference = bankReference == null ? null : normalize(bankReference, NAME_LENGTH_MAX);
    }

    /// Korean banks have no field for a reference, so customers add it to their name.
    public String allText() {
        return payer + " " + remittance;
    }

    /// Returns whether this line has the opposite amount of a credit, and was not booked before it.
    ///
    /// @param creditedOn the credit's booking date; null if it is unknown
    public boolean offsets(long credit, @Nullable LocalDate creditedOn) {
        return amount == -credit && (creditedOn == null || !bookedOn.isBefore(creditedOn));
    }

    /// Takes the booking time and the bank's reference from another file, where this line has none.
    public StatementLine completedBy(StatementLine other) {
        return with().bookedAt(bookedAt == null ? other.bookedAt : bookedAt)
                .bankReference(bankReference == null ? other.bankReference : bankReference)
                .build();
    }

    /// Adds the valid references of a longer text that this line lacks. They come first, so that
    /// the length limit cannot cut them off.
    public StatementLine withReferencesIn(String text) {
        var all = TransferReference.in(text);
        if (TransferReference.in(allText()).containsAll(all)) {
            return this;
        }
        var references =
                all.stream().map(TransferReference::formatted).collect(Collectors.joining(" "));
        return withRemittance(references + " " + remittance);
    }

    public String textHash() {
        var plain = Alphanumerics.of(allText()).toLowerCase(Locale.ROOT);
        return HexFormat.of().formatHex(Sha256.of(plain));
    }

    static String normalize(String text, int lengthMax) {
        var line = SPACES.matcher(text).replaceAll(" ").strip();
        return line.codePointCount(0, line.length()) <= lengthMax
                ? line
                : line.substring(0, line.offsetByCodePoints(0, lengthMax)).strip();
    }
}
