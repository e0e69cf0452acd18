import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// Reads the Surefire and Failsafe reports. The root pom runs it as an Ant task to end `mvn verify`
/// with a summary, and `.ci/maven.sh` runs [#main].
public final class TestSummary {

    private static final String JOURNEYS = "com.winemall.shop.journeys.";

    /// The system property that EmbeddedBackends sets. Reports include all system properties.
    private static final String REDIS_VERSION = "embedded.redis.version";

    private static final int REASON_LENGTH_MAX = 300;
    private static final int LINES_MAX = 10;

    private final List<Test> tests = new ArrayList<>();
    private final Set<String> servers = new TreeSet<>();
    private File root = new File(".");
    private String tags = "";

    /// Prints each test under a directory: passed, flaky, failed or skipped, its name, and why.
    public static void main(String[] arguments) {
        var reports = new TestSummary();
        reports.readDirectory(new File(arguments[0]), 0);
        reports.tests.forEach(test -> System.out.println(test.outcome + " " + test.describe()));
    }

    public void setRoot(File root) {
        this.root = root;
    }

    /// Sets the JUnit tag expression that selects the tests.
    public void setTags(String tags) {
        this.tags = tags;
    }

    /// Ant calls this before any module is built. Only a shutdown hook can print after Maven's own
    /// summary, and after a failed module, without a separately published Maven extension.
    public void execute() {
        long began = System.currentTimeMillis();
        Runnable print =
                () -> {
                    readDirectory(root, began);
                    System.out.print(summary());
                    System.out.flush();
                };
        Runtime.getRuntime().addShutdownHook(new Thread(print, "test-summary"));
    }

    private String summary() {
        if (tests.isEmpty()) {
            return "";
        }
        var text = new StringBuilder("\nTest summary\n");
        add(text, "Tests", List.of(count(tests)));
        var journeys = tests.stream().filter(test -> test.type.startsWith(JOURNEYS)).toList();
        add(text, "Journeys", List.of(journeys.isEmpty() ? "none ran" : count(journeys)));
        add(text, "", wrap(journeys.stream().map(TestSummary::topic).distinct().sorted().toList()));
        add(text, "Redis", servers.stream().map(TestSummary::explainServer).toList());
        add(text, "Failed", having("failed").stream().map(Test::shortName).toList());
        add(text, "Flaky", having("flaky").stream().map(Test::shortName).toList());
        add(text, "Skipped", skipped());
        add(text, "Not run", notRun());
        return text.toString();
    }

    private static String count(List<Test> tests) {
        long failed = tests.stream().filter(test -> test.outcome.equals("failed")).count();
        long skipped = tests.stream().filter(test -> test.outcome.equals("skipped")).count();
        return "%d passed, %d failed, %d skipped"
                .formatted(tests.size() - failed - skipped, failed, skipped);
    }

    private static String topic(Test journey) {
        return journey.simpleType().replaceFirst("IT$", "");
    }

    private static List<String> wrap(List<String> words) {
        return String.join(", ", words).replaceAll("(.{1,90})(?: |$)", "$1\n").lines().toList();
    }

    private static String explainServer(String version) {
        return version.startsWith("Valkey")
                ? version
                : version + " (install valkey-server to test on Valkey, as in production)";
    }

    private List<Test> having(String outcome) {
        return tests.stream().filter(test -> test.outcome.equals(outcome)).toList();
    }

    private List<String> skipped() {
        Map<String, List<Test>> byReason =
                having("skipped").stream()
                        .collect(
                                Collectors.groupingBy(
                                        Test::reason, TreeMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        byReason.forEach((reason, skipped) -> {
            var types = skipped.stream().map(Test::simpleType).distinct().toList();
            var where = types.size() > 3 ? types.size() + " classes" : String.join(", ", types);
            lines.add("%d in %s: %s".formatted(skipped.size(), where, reason));
        });
        return lines;
    }

    private List<String> notRun() {
        List<String> lines = new ArrayList<>();
        if (tags.contains("!slow")) {
            lines.add("slow tests and the services' integration tests: mvn verify -Pslow");
            lines.add("format check, Error Prone and NullAway: .ci/run");
        }
        if (tags.contains("!nightly")) {
            lines.add("nightly tests: .ci/full");
        }
        return lines;
    }

    private static void add(StringBuilder text, String label, List<String> lines) {
        for (int i = 0; i < lines.size() && i <= LINES_MAX; i++) {
            var line = i < LINES_MAX ? lines.get(i) : "and " + (lines.size() - i) + " more";
            text.append("  %-9s %s\n".formatted(i == 0 ? label : "", line));
        }
    }

    /// Reads the reports written since a time, in milliseconds since the epoch.
    private void readDirectory(File directory, long since) {
        var files = directory.listFiles();
        for (var file : new TreeSet<>(files == null ? List.<File>of() : List.of(files))) {
            var name = file.getName();
            if (directory.getName().endsWith("-reports")) {
                if (name.matches("TEST-.*\\.xml") && file.lastModified() >= since) {
                    readReport(file.toPath());
                }
            } else if (directory.getName().equals("target")
                    ? name.endsWith("-reports")
                    : !name.matches("\\..*|src|node_modules")) {
                readDirectory(file, since);
            }
        }
    }

    private void readReport(Path report) {
        var suite = report.getFileName().toString().replaceAll("^TEST-|\\.xml$", "");
        int before = tests.size();
        var factory = XMLInputFactory.newDefaultFactory();
        // JDK 25 counts each escaped character towards these limits, which a long message exceeds.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        try (var input = Files.newInputStream(report)) {
            var xml = factory.createXMLStreamReader(input);
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamReader.START_ELEMENT) {
                    readElement(xml);
                }
            }
        } catch (IOException | XMLStreamException e) {
            tests.add(new Test("failed", suite, "", "unreadable report: " + oneLine(e.toString())));
        }
        // Surefire reports no test at all for a class whose @BeforeAll has aborted.
        if (tests.size() == before) {
            tests.add(new Test("skipped", suite, "", "is a program missing, or a port taken?"));
        }
    }

    private void readElement(XMLStreamReader xml) throws XMLStreamException {
        switch (xml.getLocalName()) {
            case "property" -> {
                if (attribute(xml, "name").equals(REDIS_VERSION)) {
                    servers.add(attribute(xml, "value"));
                }
            }
            case "testcase" ->
                    tests.add(
                            new Test(
                                    "passed",
                                    attribute(xml, "classname"),
                                    attribute(xml, "name"),
                                    ""));
            case "failure", "error" -> setOutcome("failed", attribute(xml, "message"));
            case "flakyFailure", "flakyError" -> setOutcome("flaky", attribute(xml, "message"));
            case "skipped" -> setOutcome("skipped", skipReason(xml));
            default -> {}
        }
    }

    /// A failed assumption may have only a stack trace instead of a message.
    private static String skipReason(XMLStreamReader xml) throws XMLStreamException {
        var message = attribute(xml, "message");
        var text = message.isEmpty() ? xml.getElementText().strip() : message;
        return text.lines()
                .findFirst()
                .orElse("no reason given")
                .replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
    }

    private void setOutcome(String outcome, String reason) {
        var test = tests.removeLast();
        tests.add(new Test(outcome, test.type, test.name, oneLine(reason)));
    }

    private static String attribute(XMLStreamReader xml, String name) {
        var value = xml.getAttributeValue(null, name);
        return value == null ? "" : value;
    }

    private static String oneLine(String text) {
        return text.substring(0, Math.min(text.length(), REASON_LENGTH_MAX))
                .replaceAll("\\s+", " ")
                .strip();
    }

    /// One test, or a whole class if the name is empty.
    private record Test(String outcome, String type, String name, String reason) {

        String simpleType() {
            return type.substring(type.lastIndexOf('.') + 1).replaceFirst("\\$.*", "");
        }

        String shortName() {
            return simpleType() + method();
        }

        String describe() {
            return type + method() + (reason.isEmpty() ? "" : ": " + reason);
        }

        private String method() {
            return name.isEmpty() ? "" : "#" + oneLine(name);
        }
    }
}
