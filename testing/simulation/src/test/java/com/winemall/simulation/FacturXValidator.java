package com.winemall.simulation;

import com.winemall.order.OrderApplication;
import com.winemall.order.invoices.document.FacturXData;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.invoices.document.InvoiceRenderer;
import java.util.ArrayList;
import java.util.List;
import org.mustangproject.validator.ValidationResultItem;
import org.mustangproject.validator.ZUGFeRDValidator;

/// Renders a document and gives it to Mustang's validator, which checks PDF/A with veraPDF, the
/// XML's schema, the rules of EN 16931 and those of France, and recomputes the totals.
final class FacturXValidator {

    static {
        // The transformer writes the PDF's metadata, so it has to be the one of a running shop.
        OrderApplication.useJdkXmlTransformer();
    }

    private FacturXValidator() {}

    /// Returns all errors and warnings.
    static List<String> complaintsAbout(Invoice invoice) {
        return validate(invoice, new InvoiceRenderer().render(invoice).pdf(), "invoice.pdf");
    }

    /// Makes the same checks of the XML, but neither prints the pages nor checks PDF/A.
    static List<String> complaintsAboutXmlOf(Invoice invoice) {
        return validate(invoice, FacturXData.of(invoice), "factur-x.xml");
    }

    private static List<String> validate(Invoice invoice, byte[] file, String name) {
        var validator = new ZUGFeRDValidator();
        // The notices are about Germany's XRechnung.
        validator.disableNotices();
        var report = validator.validate(file, name);

        List<String> complaints = new ArrayList<>();
        // Mustang 2.26.0's wasCompletelyValid() ignores the PDF, so only the report is complete.
        if (!validator.wasCompletelyValid() || report.contains("status=\"invalid\"")) {
            complaints.add(report);
        }
        validator.getContext().getResults().stream()
                .filter(it -> applies(String.valueOf(it.getID()), invoice))
                .map(ValidationResultItem::getMessage)
                .forEach(complaints::add);
        return complaints;
    }

    /// Mustang applies France's rules for domestic sales between businesses to every French buyer.
    /// But a consumer has no terms of payment and no address on an invoicing platform, and a parcel
    /// that goes abroad can have a rate that France lacks.
    private static boolean applies(String rule, Invoice invoice) {
        if (rule.startsWith("BR-FR-05_") || rule.startsWith("BR-FR-12_")) {
            return invoice.buyer().company() != null;
        }
        return !rule.startsWith("BR-FR-16_") || invoice.tax().country().equals("FR");
    }
}
