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
import java.util.stream.Stream;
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
            Pattern.compile("target/messages/(?<language>[\\w-]+)-(?<part>\\w+)\\.ts");

    private static final String SOURCES = "src/main/web/";

    private static final String SCRIPT = "<script type=\"module\" src=\"%s\"></script>";
    private static final String PRELOAD = "<link rel=\"modulepreload\" href=\"%s\" />";
    private static final String STYLES = "<link rel=\"stylesheet\" href=\"%s\" />";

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
            var chunks = addAssets(files, entryPoint);
            Map<Language, String> translated = new HashMap<>();
            textsOf(chunks, entryPoint)
                    .forEach((language, texts) ->
                            translated.put(
                                    language,
                                    inLanguage(template, language)
                                            .replace("ASSETS", tags(chunks, entryPoint, texts))));
            documents.put(entryPoint, translated);
            JSON.readValue(
                            read(files, entryPoint + "/paths.json"),
                            new TypeReference<Map<String, String>>() {})
                    .values()
                    .forEach(path -> entryPoints.put(path, entryPoint));
        }
        waitlistScript =
                tag(
                        SCRIPT,
                        chunk(addAssets(files, "waitlist"), SOURCES + "waitlist/index.ts").file());
        var licences = new CompressedBody(read(files, "assets/" + LICENCES));
        assets.put(LICENCES, Asset.of("text/plain;charset=UTF-8", licences));
    }

    /// Returns the app's chunks, by their keys in its manifest.
    private Map<String, Chunk> addAssets(Function<String, Resource> files, String entryPoint) {
        var chunks =
                JSON.readValue(
                        read(files, entryPoint + ".json"),
                        new TypeReference<Map<String, Chunk>>() {});
        for (var file : chunks.values().stream().flatMap(Chunk::files).toList()) {
            var type = MediaTypeFactory.getMediaType(file).orElse(MediaType.APPLICATION_JSON);
            assets.computeIfAbsent(
                    nameOf(file),
                    _ -> Asset.of(type.toString(), new CompressedBody(read(files, file))));
        }
        return chunks;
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
            Map<String, Chunk> chunks, String entryPoint) {
        Map<Language, List<String>> texts = new HashMap<>();
        chunks.forEach((key, chunk) -> {
            var source = TEXTS.matcher(key);
            if (source.matches()
                    && (!entryPoint.equals(STOREFRONT) || source.group("part").equals("first"))) {
                texts.computeIfAbsent(Language.of(source.group("language")), _ -> new ArrayList<>())
                        .add(chunk.file());
            }
        });
        return texts;
    }

    /// Returns the HTML tags that load an entry point and its styles, and that preload its texts
    /// and its imports in parallel.
    private static String tags(Map<String, Chunk> chunks, String entryPoint, List<String> texts) {
        var entry = chunk(chunks, SOURCES + entryPoint + "/index.tsx");
        var imported = entry.importedKeys().map(key -> chunk(chunks, key)).toList();
        List<String> tags = new ArrayList<>();
        Stream.concat(imported.stream(), Stream.of(entry))
                .flatMap(Chunk::styles)
                .forEach(file -> tags.add(tag(STYLES, file)));
        imported.forEach(it -> tags.add(tag(PRELOAD, it.file())));
        texts.forEach(file -> tags.add(tag(PRELOAD, file)));
        tags.add(tag(SCRIPT, entry.file()));
        return String.join("\n    ", tags);
    }

    private static Chunk chunk(Map<String, Chunk> chunks, String key) {
        return Objects.requireNonNull(chunks.get(key), key);
    }

    private static String tag(String format, String file) {
        return format.formatted(ASSETS + nameOf(file));
    }

    private static String nameOf(String file) {
        return file.substring(file.lastIndexOf('/') + 1);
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

    /// An entry of [Vite's manifest](https://vite.dev/guide/backend-integration).
    ///
    /// @param imports the keys of the chunks that this one imports statically
    private record Chunk(String file, @Nullable List<String> css, @Nullable List<String> imports) {

        Stream<String> styles() {
            return css == null ? Stream.empty() : css.stream();
        }

        Stream<String> importedKeys() {
            return imports == null ? Stream.empty() : imports.stream();
        }

        Stream<String> files() {
            return Stream.concat(Stream.of(file, file + ".map"), styles());
        }
    }
}
