package com.winemall.gateway.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.Language;
import com.winemall.gateway.frontend.shop.ShopView;
import com.winemall.settings.language.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// The single-page apps built by the `frontend` module: the storefront, the console and the page
/// that hosts a payment provider's window.
final class Bundle {

    /// Where the browser finds the assets. The names of scripts and styles contain a hash of their
    /// content.
    static final String ASSETS = "/assets/";

    static final String STOREFRONT = "storefront";
    static final String CONSOLE = "console";
    static final String PAYMENT = "payment";

    /// The licences of the bundled libraries, which have to accompany their code.
    private static final String LICENCES = "licenses.txt";

    /// The compiled form of a message file, such as `ko-first.ts`.
    private static final Pattern TEXTS =
            Pattern.compile(".*/messages/(?<language>[\\w-]+)-(?<part>\\w+)\\.ts");

    private static final String SCRIPT = "<script type=\"module\" src=\"%s\"></script>";

    private static final JsonMapper JSON = JsonMapper.shared();

    private static final int COMPRESSED_MAX = 100;

    /// A document that is written again with the same text is not compressed again.
    private final Cache<Variant, CompressedBody> compressed =
            Caffeine.newBuilder().maximumSize(COMPRESSED_MAX).executor(Runnable::run).build();

    /// The HTML documents, keyed by entry point and language.
    private final Map<String, Map<Language, String>> documents = new HashMap<>();

    private final Map<String, String> entryPoints = new HashMap<>();
    private final Map<String, Asset> assets = new HashMap<>();
    private final String waitlistScript;

    /// @param scripts additional tags for each document: see [FrontendSettings]
    /// @param files the lookup of a build output by file name
    Bundle(String scripts, Function<String, Resource> files) {
        var template =
                new String(read(files, "common/page.html"), UTF_8)
                        .replace("ASSETS", scripts + "ASSETS");

        for (var entryPoint : List.of(STOREFRONT, CONSOLE, PAYMENT)) {
            var outputs = addAssets(files, entryPoint);
            Map<Language, String> translated = new HashMap<>();
            textsOf(outputs, entryPoint)
                    .forEach((language, texts) ->
                            translated.put(
                                    language,
                                    inLanguage(template, language)
                                            .replace("ASSETS", tags(outputs, entryPoint, texts))));
            documents.put(entryPoint, translated);
            JSON.readValue(
                            read(files, entryPoint + "/paths.json"),
                            new TypeReference<Map<String, String>>() {})
                    .values()
                    .forEach(path -> entryPoints.put(path, entryPoint));
        }
        waitlistScript =
                tag(SCRIPT, outputOf(addAssets(files, "waitlist"), "waitlist/index.ts").getKey());
        var licences = new CompressedBody(read(files, "assets/" + LICENCES));
        assets.put(LICENCES, Asset.of("text/plain;charset=UTF-8", licences));
    }

    private Map<String, Output> addAssets(Function<String, Resource> files, String entryPoint) {
        var outputs = JSON.readValue(read(files, entryPoint + ".json"), Metafile.class).outputs();
        for (var output : outputs.keySet()) {
            var asset = nameOf(output);
            var type = MediaTypeFactory.getMediaType(asset).orElse(MediaType.APPLICATION_JSON);
            assets.put(
                    asset,
                    Asset.of(type.toString(), new CompressedBody(read(files, "assets/" + asset))));
        }
        return outputs;
    }

    /// The tag with which the [WaitlistPage] loads its script.
    String waitlistScript() {
        return waitlistScript;
    }

    /// The pages' addresses, such as `/orders/{id}`, each with its entry point.
    Map<String, String> entryPoints() {
        return entryPoints;
    }

    /// @param head the title and metadata; see [HtmlHead]
    CompressedBody document(String entryPoint, ShopView shop, String head, Language language) {
        var translated = Objects.requireNonNull(documents.get(entryPoint));
        var document = Objects.requireNonNull(translated.get(language));
        return compressed.get(
                new Variant(document, shop, head),
                variant -> new CompressedBody(variant.html().getBytes(UTF_8)));
    }

    @Nullable Asset asset(String name) {
        return assets.get(name);
    }

    private static String inLanguage(String template, Language language) {
        var noScript = Messages.named("gateway").get(language, "noScript");
        return template.replace("LANGUAGE", language.code())
                .replace("NO_SCRIPT", HtmlUtils.htmlEscape(noScript, UTF_8.name()));
    }

    /// Returns the files of texts that an entry point starts with, for each language of the build.
    /// The storefront downloads its other texts with its later pages.
    private static Map<Language, List<String>> textsOf(
            Map<String, Output> outputs, String entryPoint) {
        Map<Language, List<String>> texts = new HashMap<>();
        outputs.forEach((file, output) -> {
            var source = TEXTS.matcher(Objects.requireNonNullElse(output.entryPoint(), ""));
            if (source.matches()
                    && (!entryPoint.equals(STOREFRONT) || source.group("part").equals("first"))) {
                texts.computeIfAbsent(Language.of(source.group("language")), _ -> new ArrayList<>())
                        .add(file);
            }
        });
        return texts;
    }

    /// Returns the HTML tags that load an entry point and its styles, and that preload its texts
    /// and its imports in parallel.
    private static String tags(Map<String, Output> outputs, String entryPoint, List<String> texts) {
        var entry = outputOf(outputs, entryPoint + "/index.tsx");
        List<String> tags = new ArrayList<>();
        var style = entry.getValue().cssBundle();
        if (style != null) {
            tags.add(tag("<link rel=\"stylesheet\" href=\"%s\" />", style));
        }
        for (var imported : entry.getValue().imports()) {
            if (imported.kind().equals("import-statement")) {
                tags.add(tag("<link rel=\"modulepreload\" href=\"%s\" />", imported.path()));
            }
        }
        texts.forEach(file -> tags.add(tag("<link rel=\"modulepreload\" href=\"%s\" />", file)));
        tags.add(tag(SCRIPT, entry.getKey()));
        return String.join("\n    ", tags);
    }

    private static Map.Entry<String, Output> outputOf(Map<String, Output> outputs, String source) {
        return outputs.entrySet().stream()
                .filter(output -> source.equals(output.getValue().entryPoint()))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("no " + source));
    }

    private static String tag(String format, String output) {
        return format.formatted(ASSETS + nameOf(output));
    }

    private static String nameOf(String output) {
        return output.substring(output.lastIndexOf('/') + 1);
    }

    private static byte[] read(Function<String, Resource> files, String name) {
        try {
            return files.apply(name).getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// All connections send from the same direct buffers. An array would be copied for each of
    /// them, and the copy would be kept until its client has read it.
    ///
    /// @param type its media type
    record Asset(String type, ByteBuffer plain, ByteBuffer gzipped) {

        static Asset of(String type, CompressedBody content) {
            return new Asset(type, direct(content.bytes(false)), direct(content.bytes(true)));
        }

        private static ByteBuffer direct(byte[] bytes) {
            return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        }
    }

    private record Variant(String document, ShopView shop, String head) {

        String html() {
            var merchant = HtmlUtils.htmlEscape(JSON.writeValueAsString(shop), UTF_8.name());
            return document.replace("MERCHANT", merchant).replace("<title></title>", head);
        }
    }

    /// esbuild's description of what it wrote.
    private record Metafile(Map<String, Output> outputs) {}

    private record Output(
            @Nullable String entryPoint, @Nullable String cssBundle, List<Import> imports) {}

    private record Import(String path, String kind) {}
}
