import static java.util.stream.Collectors.joining;

import com.ibm.icu.text.MessagePattern.ArgType;
import com.ibm.icu.text.MessagePatternUtil;
import com.ibm.icu.text.MessagePatternUtil.ArgNode;
import com.ibm.icu.text.MessagePatternUtil.MessageNode;
import com.ibm.icu.text.MessagePatternUtil.TextNode;
import com.ibm.icu.text.MessagePatternUtil.VariantNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compiles the message files, which are ICU MessageFormat in JSON, into TypeScript modules. ICU4J
/// parses the messages, and the browser's `Intl` formats numbers and chooses plural forms.
///
/// Maven runs this file as a script.
public final class MessageCompiler {

    private static final String ENGLISH = "en";
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    /// A module imports nothing, so that the bundler makes exactly one file of it.
    private static final String MODULE =
            """
            export const number = new Intl.NumberFormat("%s").format;
            const rules: Record<string, Intl.PluralRules> = {};
            export const plural = (count: number, language: string, type?: "ordinal") =>
              (rules[language + type] ??= new Intl.PluralRules(language, { type })).select(count);
            export default %s;
            """;

    /// @param arguments the directory with a directory for each language, and the one to write to
    public static void main(String[] arguments) throws IOException {
        var source = Path.of(arguments[0]);
        var target = Files.createDirectories(Path.of(arguments[1]));
        var languages = namesIn(source, "[^.]+");
        Files.writeString(target.resolve("languages.ts"), index(languages, MessageCompiler::name));
        var ofConsole = languages.stream().filter(it -> hasConsole(source.resolve(it))).toList();
        Files.writeString(
                target.resolve("consoleLanguages.ts"), index(ofConsole, MessageCompiler::name));

        for (var file : namesIn(source.resolve(ENGLISH), "\\w+\\.json")) {
            var part = file.replace(".json", ".ts");
            var english = JSON.readTree(source.resolve(ENGLISH).resolve(file));
            for (var language : languages) {
                var path = source.resolve(language).resolve(file);
                var translated = Files.exists(path) ? JSON.readTree(path) : JSON.missingNode();
                var texts = compile(english, translated, language, path + ":");
                Files.writeString(
                        target.resolve(language + "-" + part), MODULE.formatted(language, texts));
            }
            var loader = "() => import(\"./%s-" + file.replace(".json", "") + "\")";
            Files.writeString(target.resolve(part), index(languages, loader::formatted));
        }
    }

    /// A language without the console has a `console.json`, too, for its one text for customers.
    private static boolean hasConsole(Path directory) {
        var file = directory.resolve("console.json");
        return Files.exists(file) && JSON.readTree(file).has("writtenIn");
    }

    private static List<String> namesIn(Path directory, String pattern) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    private static String index(List<String> languages, UnaryOperator<String> valueOf) {
        return languages.stream()
                .map(language -> quoted(language) + ": " + valueOf.apply(language))
                .collect(joining(", ", "export default { ", " };\n"));
    }

    private static String name(String language) {
        var locale = Locale.forLanguageTag(language);
        var name = locale.getDisplayName(locale);
        return quoted(name.substring(0, 1).toUpperCase(locale) + name.substring(1));
    }

    /// The English file decides which keys exist, and supplies each text that is missing or empty.
    private static String compile(
            JsonNode english, JsonNode translated, String language, String where) {
        if (english.isObject()) {
            var group = new StringBuilder("{\n");
            for (var key : english.propertyNames()) {
                var value =
                        compile(
                                english.get(key),
                                translated.path(key),
                                language,
                                where + "/" + key);
                group.append(quoted(key)).append(": ").append(value).append(",\n");
            }
            return group + "}";
        }
        try {
            var original = new Message(english.asString(), ENGLISH);
            var translation = translated.asString("");
            var message = translation.isEmpty() ? original : new Message(translation, language);
            return message.withSignatureOf(original);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(where + ": " + e.getMessage(), e);
        }
    }

    private static String quoted(String text) {
        return JSON.writeValueAsString(text);
    }

    /// One message as a TypeScript expression.
    private static final class Message {

        private static final String NUMBER = "number";
        private static final String SCALE = "::scale/";

        /// The TypeScript type of each placeholder.
        private final Map<String, String> types = new TreeMap<>();

        private final String language;
        private final String expression;

        Message(String pattern, String language) {
            this.language = language;
            expression = template(MessagePatternUtil.buildMessageNode(pattern), "");
        }

        /// Returns a string if the English message has no placeholders, and otherwise a function of
        /// them. So the modules of all languages have the same type.
        String withSignatureOf(Message english) {
            if (!english.types.keySet().containsAll(types.keySet())) {
                throw new IllegalArgumentException(
                        "only these placeholders have a value: " + english.types.keySet());
            }
            if (english.types.isEmpty()) {
                return expression;
            }
            return english.types.entrySet().stream()
                    .map(it -> it.getKey() + ": " + it.getValue())
                    .collect(joining("; ", "(_: { ", " }): string => " + expression));
        }

        /// @param count the expression that `#` stands for
        private String template(MessageNode message, String count) {
            var template = new StringBuilder("`");
            for (var part : message.getContents()) {
                template.append(
                        switch (part.getType()) {
                            case TEXT ->
                                    ((TextNode) part).getText().replaceAll("[`$\\\\]", "\\\\$0");
                            case REPLACE_NUMBER -> "${number(" + count + ")}";
                            case ARG -> "${" + placeholder((ArgNode) part) + "}";
                        });
            }
            return template + "`";
        }

        private String placeholder(ArgNode node) {
            return switch (node.getArgType()) {
                case NONE -> value(node, "string");
                case SIMPLE -> number(node);
                case SELECT -> variants(node, value(node, "string | boolean"));
                case PLURAL, SELECTORDINAL -> variants(node, value(node, NUMBER));
                case CHOICE -> throw unsupported(node);
            };
        }

        private String value(ArgNode node, String type) {
            types.merge(node.getName(), type, (a, b) -> a.equals(NUMBER) ? a : b);
            return "_[" + quoted(node.getName()) + "]";
        }

        /// Dates and money depend on the shop's zone and currency, so the frontend formats them.
        private String number(ArgNode node) {
            var style = node.getSimpleStyle() == null ? "" : node.getSimpleStyle().strip();
            if (!node.getTypeName().equals(NUMBER) || !style.matches("(" + SCALE + "[\\d.]+)?")) {
                throw unsupported(node);
            }
            return "number(" + value(node, NUMBER) + style.replace(SCALE, " * ") + ")";
        }

        /// Returns a chain of conditions. An exact number wins over a plural form, and `other`,
        /// which the parser requires, comes last.
        private String variants(ArgNode node, String value) {
            if (node.getComplexStyle().hasExplicitOffset()) {
                throw unsupported(node);
            }
            return node.getComplexStyle().getVariants().stream()
                    .sorted(
                            Comparator.comparing(Message::isOther)
                                    .thenComparing(variant -> !variant.isSelectorNumeric()))
                    .map(it -> condition(node, it, value) + template(it.getMessage(), value))
                    .collect(joining(" : "));
        }

        private String condition(ArgNode node, VariantNode variant, String value) {
            if (isOther(variant)) {
                return "";
            }
            if (variant.isSelectorNumeric()) {
                return value + " === " + variant.getSelectorValue() + " ? ";
            }
            var type = node.getArgType() == ArgType.SELECTORDINAL ? ", \"ordinal\"" : "";
            var form =
                    node.getArgType() == ArgType.SELECT
                            ? "String(" + value + ")"
                            : "plural(" + value + ", " + quoted(language) + type + ")";
            return form + " === " + quoted(variant.getSelector()) + " ? ";
        }

        private static boolean isOther(VariantNode variant) {
            return variant.getSelector().equals("other");
        }

        private static IllegalArgumentException unsupported(ArgNode node) {
            return new IllegalArgumentException("the frontend does not support " + node);
        }
    }
}
