#!/usr/bin/env bash
# Mustang's validator of Factur-X, org.mustangproject:validator 2.25.0.
#
# Expected: wasCompletelyValid() is false for an invoice whose XML is valid and whose PDF is no valid PDF/A.
# Seen:     it is true, and the report's last summary says "valid", too. Only the summary within the element <pdf>
#           says "invalid". The page here has a CMYK colour, which a PDF/A with an RGB profile must not have.
#
# Needs a JDK 17 or newer and Maven. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

cat >pom.xml <<'POM'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId>
  <artifactId>finding</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.mustangproject</groupId>
      <artifactId>validator</artifactId>
      <version>2.25.0</version>
    </dependency>
  </dependencies>
</project>
POM

cat >Finding.java <<'JAVA'
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.Date;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.mustangproject.Invoice;
import org.mustangproject.Item;
import org.mustangproject.Product;
import org.mustangproject.TradeParty;
import org.mustangproject.ZUGFeRD.ZUGFeRDExporterFromA3;
import org.mustangproject.validator.ZUGFeRDValidator;

public class Finding {
    public static void main(String[] arguments) throws Exception {
        var pages = new PDDocument();
        pages.addPage(new PDPage());
        try (var content = new PDPageContentStream(pages, pages.getPage(0))) {
            content.setNonStrokingColor(0f, 1f, 1f, 0f);
            content.addRect(50, 50, 100, 100);
            content.fill();
        }
        var validator = new ZUGFeRDValidator();
        validator.disableNotices();
        var report = validator.validate(withFacturX(pages), "invoice.pdf");
        // The summaries are those of the PDF, of the XML and of the whole.
        java.util.regex.Pattern.compile("summary status=.(\\w+)")
                .matcher(report)
                .results()
                .forEach(it -> System.out.print(it.group(1) + " "));
        System.out.println(validator.wasCompletelyValid());
    }

    static byte[] withFacturX(PDDocument pages) throws Exception {
        var plain = new ByteArrayOutputStream();
        pages.save(plain);
        var invoice = new Invoice()
                .setNumber("1")
                .setIssueDate(new Date())
                .setDueDate(new Date())
                .setDeliveryDate(new Date())
                .setSender(new TradeParty("Seller", "Weg 1", "10115", "Berlin", "DE").addVATID("DE123456789"))
                .setRecipient(new TradeParty("Buyer", "Weg 2", "10115", "Berlin", "DE"))
                .addItem(new Item(new Product("Wine", "", "XBO", new BigDecimal(19)), BigDecimal.TEN, BigDecimal.ONE));
        var exporter = new ZUGFeRDExporterFromA3().load(plain.toByteArray());
        exporter.setTransaction(invoice);
        var pdf = new ByteArrayOutputStream();
        exporter.export(pdf);
        return pdf.toByteArray();
    }
}
JAVA

mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib
seen=$(java -XX:TieredStopAtLevel=1 -cp 'lib/*' Finding.java 2>errors) || { cat errors >&2; exit 2; }
echo "PDF, XML, whole, wasCompletelyValid(): $seen (seen: invalid valid valid true)"
[ "$seen" = "invalid valid valid true" ]
