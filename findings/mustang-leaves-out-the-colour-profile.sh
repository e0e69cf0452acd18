#!/usr/bin/env bash
# Mustang's writer of Factur-X, org.mustangproject:library 2.25.0.
#
# Expected: the exporter writes the same PDF/A on every thread, or throws.
# Seen:     it looks for the colour profile of its own jar in the thread's context class loader. If that loader does not
#           see the jar, as on the common pool of a program with nested jars, it writes the file without an output
#           intent and says nothing. A page with colours is then no valid PDF/A.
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
      <artifactId>library</artifactId>
      <version>2.25.0</version>
    </dependency>
  </dependencies>
</project>
POM

cat >Finding.java <<'JAVA'
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.Date;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.mustangproject.Invoice;
import org.mustangproject.Item;
import org.mustangproject.Product;
import org.mustangproject.TradeParty;
import org.mustangproject.ZUGFeRD.ZUGFeRDExporterFromA3;

public class Finding {
    public static void main(String[] arguments) throws Exception {
        int usual = outputIntents();
        Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
        System.out.println(usual + " " + outputIntents());
    }

    static int outputIntents() throws Exception {
        var pages = new PDDocument();
        pages.addPage(new PDPage());
        pages.getPage(0).setResources(new org.apache.pdfbox.pdmodel.PDResources());
        return Loader.loadPDF(withFacturX(pages)).getDocumentCatalog().getOutputIntents().size();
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
echo "output intents with the usual loader and with another one: $seen (seen: 1 0)"
[ "$seen" = "1 0" ]
