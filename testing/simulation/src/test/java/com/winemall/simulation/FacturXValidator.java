package com.winemall.simulation;

import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.invoices.document.InvoiceRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.mustangproject.validator.ValidationResultItem;
import org.mustangproject.validator.ZUGFeRDValidator;

/// Renders a document and gives it to Mustang's validator, which checks PDF/A with veraPDF, the
/// XML's schema, the rules of EN 16931 and those of France, and recomputes the totals.
final class FacturXValidator {

    /// Mustang applies France's rules for invoices between businesses to every French buyer. A
    /// consumer has no terms of payment and no address on an invoicing platform.
    private static final Set<String> FOR_FRENCH_BUSINESSES =
            Set.of(
                    "BR-FR-05_BT-22_AAB",
                    "BR-FR-05_BT-22_PMD",
                    "BR-FR-05_BT-22_PMT",
                    "BR-FR-12_BT-49");

    private FacturXValidator() {}

    /// Returns all errors and warnings.
    static List<String> complaintsAbout(Invoice invoice) {
        var validator = new ZUGFeRDValidator();
        // The notices are about Germany's XRechnung.
        validator.disableNotices();
        var report = validator.validate(new InvoiceRenderer().render(invoice).pdf(), "invoice.pdf");

        List<String> complaints = new ArrayList<>();
        // wasCompletelyValid() ignores the PDF, so only the report has the whole verdict.
        if (!validator.wasCompletelyValid() || report.contains("status=\"invalid\"")) {
            complaints.add(report);
        }
        boolean isConsumer = invoice.buyer().company() == null;
        validator.getContext().getResults().stream()
                .filter(it -> !(isConsumer && FOR_FRENCH_BUSINESSES.contains(it.getID())))
                .map(ValidationResultItem::getMessage)
                .forEach(complaints::add);
        return complaints;
    }
}
