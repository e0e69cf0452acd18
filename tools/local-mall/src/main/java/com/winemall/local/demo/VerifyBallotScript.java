package com.winemall.local.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Runs `docs/reference/verify-ballot.mjs`, the published verifier of ballots.
///
/// @param project the root of the repository
public record VerifyBallotScript(Path project) {

    /// What an entrant has saved, each as the shop has sent it.
    ///
    /// @param sale the sale, saved after its list closed
    /// @param keys the JWK set of the receipts
    public record Evidence(
            String sale,
            String list,
            String result,
            String outcomes,
            String keys,
            String receipt) {}

    /// @param units the units that this place wins; 0 for none
    public record Place(String wine, int place, String person, int units) {}

    /// @param output what the verifier has found, in English
    /// @param places the places of all lots, by wine; empty unless the ballot verifies
    public record Verdict(boolean holds, String output, List<Place> places) {}

    /// Returns whether Node.js is installed.
    public static boolean canRun() throws InterruptedException {
        try {
            return new ProcessBuilder("node", "--version").start().waitFor() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the name of a customer in the published files.
    static String person(String ballot, String customer) {
        try {
            var text = (ballot + ":" + customer).getBytes(UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Runs `docs/reference/verify-ballot.mjs` with the Node.js on the `PATH`.
    public Verdict verify(Evidence evidence) throws IOException, InterruptedException {
        List<Path> files = new ArrayList<>();
        try {
            var command = new ArrayList<>(List.of("node", "docs/reference/verify-ballot.mjs"));
            for (var content :
                    List.of(
                            evidence.sale(),
                            evidence.list(),
                            evidence.result(),
                            evidence.outcomes(),
                            evidence.keys())) {
                files.add(Files.createTempFile("ballot", ".json"));
                command.add(Files.writeString(files.getLast(), content).toString());
            }
            command.add(command.size() - 1, "--keys");
            command.addAll(List.of("--receipt", evidence.receipt()));
            // A second pipe could fill up while the first is read.
            var stderr = Files.createTempFile("ballot", ".txt");
            files.add(stderr);
            var process =
                    new ProcessBuilder(command)
                            .directory(project.toFile())
                            .redirectError(stderr.toFile())
                            .start();
            var places =
                    new String(process.getInputStream().readAllBytes(), UTF_8)
                            .lines()
                            .map(line -> line.split(" ", -1))
                            .map(it ->
                                    new Place(
                                            it[0],
                                            Integer.parseInt(it[1]),
                                            it[2],
                                            Integer.parseInt(it[3])))
                            .toList();
            return new Verdict(process.waitFor() == 0, Files.readString(stderr), places);
        } finally {
            for (var file : files) {
                Files.delete(file);
            }
        }
    }
}
