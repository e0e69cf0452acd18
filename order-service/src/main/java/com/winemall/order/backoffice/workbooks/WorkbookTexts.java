package com.winemall.order.backoffice.workbooks;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.Messages;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/// The texts of a workbook in the language of its reader.
public record WorkbookTexts(Language language) {

    private static final Messages TEXTS = Messages.named("workbooks");

    /// Most rows have several of these texts, which take no arguments.
    private static final Map<Language, Map<String, String>> FORMATTED = new ConcurrentHashMap<>();

    /// A request without `Accept-Language` gets English, whatever the server's own language is.
    static WorkbookTexts of(HttpServletRequest request) {
        return new WorkbookTexts(
                Languages.accepted(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)));
    }

    /// @param key a message key in `messages/workbooks.properties`
    public String of(String key) {
        return FORMATTED
                .computeIfAbsent(language, _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(key, _ -> TEXTS.get(language, key));
    }

    public String of(LocalizedText text) {
        return text.in(language);
    }

    public String of(OrderStatus value) {
        return of("status." + value);
    }

    public String of(CancelReason value) {
        return of("reason." + value.name());
    }

    public String of(FulfilmentHold value) {
        return of("hold." + value.name());
    }

    public String of(Fulfilment.Type value) {
        return of("fulfilment." + value.name());
    }

    public String of(PaymentMethod value) {
        return of("method." + value.name());
    }

    /// Returns the cell that marks an export, which is empty for other orders.
    public @Nullable String export(boolean isExport) {
        return isExport ? of("cell.export") : null;
    }

    /// Returns the name of a row that has the cost of delivery in place of a wine.
    public String delivery() {
        return of("cell.delivery");
    }
}
