package com.winemall.order.backoffice.statement;

import com.winemall.order.backoffice.statement.MoneyMovements.Kind;
import com.winemall.order.backoffice.statement.MoneyMovements.Movement;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.ShopCurrency;
import com.winemall.spreadsheets.Days;
import com.winemall.spreadsheets.XlsxWriter;
import com.winemall.starter.web.KnownParameters;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class StatementController {

    private final MoneyMovements movements;
    private final ConsumerLaw law;
    private final ShopCurrency shop;

    StatementController(MoneyMovements movements, ConsumerLaw law, ShopCurrency shop) {
        this.movements = movements;
        this.law = law;
        this.shop = shop;
    }

    /// Each payment and refund on the day that its money moved, and their sums.
    @Operation(summary = "Download the statement of payments and refunds")
    @GetMapping(path = "/api/payments/statement", produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> statement(
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        KnownParameters.require(request, "from", "until");
        var days = Days.of(from, until, law.zone());
        // The period is limited, because all rows are read in one query to get a consistent
        // snapshot.
        if (!until.isBefore(from.plusYears(1))) {
            throw ProblemException.invalid("until", "must be less than a year after from");
        }
        var rows = movements.in(days);
        return XlsxWriter.download(
                "payments-%s-%s.xlsx".formatted(from, until), out -> write(rows, out));
    }

    private void write(List<Movement> rows, OutputStream out) throws IOException {
        var file = new XlsxWriter(out, law.zone());
        var currency = shop.currency();
        Map<Kind, Long> sums = new EnumMap<>(Kind.class);
        file.sheet("movements", "at,kind,amount,currency,orderId,providerReference");
        for (var it : rows) {
            file.row(
                    it.at(), it.kind(), money(it.amount()), currency, it.orderId(), it.reference());
            sums.merge(it.kind(), it.amount(), Math::addExact);
        }
        file.sheet("sums", "kind,amount,currency");
        for (var kind : Kind.values()) {
            file.row(kind, money(sums.getOrDefault(kind, 0L)), currency);
        }
        file.row("TOTAL", money(sums.values().stream().reduce(0L, Math::addExact)), currency);
        file.finish();
    }

    private BigDecimal money(long amount) {
        return BigDecimal.valueOf(amount, shop.digits());
    }
}
