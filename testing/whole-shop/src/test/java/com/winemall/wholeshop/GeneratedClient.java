package com.winemall.wholeshop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customer;
import com.winemall.local.client.OfferClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A Java client that openapi-generator makes, and the programs of `src/test/resources/client` that
/// use it.
///
/// @param description the OpenAPI document
/// @param directory the output directory for the client's sources
record GeneratedClient(Path description, Path directory, URI shop) {

    /// What a client does with a field of a response that the description lacks.
    enum UnknownFields {
        FAIL,
        IGNORE
    }

    /// Generates a client with which a customer places orders and reads their pages.
    ///
    /// @param customer a customer with no orders yet
    void assertOrdersAndLists(OfferClient offers, Customer customer, UnknownFields unknownFields)
            throws IOException, InterruptedException {
        offers.wine("Generated", 6);
        generate(
                "Order:Product",
                "--library=native",
                "--additional-properties=useJackson3=true,useJakartaEe=true,openApiNullable=false,useSingleRequestParameter=true");

        var output =
                run(
                        "OrderAndList",
                        System.getProperty("java.class.path"),
                        customer.accessToken(),
                        "Generated",
                        unknownFields.name());

        assertThat(output)
                .endsWith(
                        """
                        placed: 202 NOTPAYED
                        placed: 202 NOTPAYED
                        placed: 202 NOTPAYED
                        by page: [3, 2][1]
                        after the newest: [2, 1]
                        unknown: ORDER_NOT_FOUND
                        """);
    }

    /// @param tags the colon-separated tags of the operations to generate
    void generate(String tags, String... options) throws IOException, InterruptedException {
        java(
                List.of(
                        "-jar",
                        "target/openapi-generator-cli.jar",
                        "generate",
                        "--input-spec=" + description,
                        "--generator-name=java",
                        "--output=" + directory,
                        "--global-property=apis="
                                + tags
                                + ",models,supportingFiles,apiTests=false,modelTests=false,apiDocs=false,modelDocs=false"),
                options);
    }

    /// Compiles a program with the client, and returns what it prints. Its first argument is the
    /// shop's address.
    String run(String program, String classPath, String... arguments)
            throws IOException, InterruptedException {
        var file = program + ".java";
        var source =
                Files.copy(
                        Path.of("src/test/resources/client", file),
                        directory.resolve("src/main/java").resolve(file));
        return java(
                List.of("--class-path", classPath, source.toString(), shop.toString()), arguments);
    }

    private static String java(List<String> arguments, String... more)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(arguments);
        command.addAll(List.of(more));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
