package com.winemall.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the commands that start no process.
class MallTest {

    @TempDir private Path data;

    @AfterEach
    void forget() {
        System.clearProperty(Invocation.DATA);
        System.clearProperty(Invocation.COMMAND);
    }

    @Test
    void the_data_directory_can_be_named_before_or_after_the_command() {
        Settings.DEFAULT.withPorts(Ports.movedBy(1000)).save(new MallHome(data, data));

        assertThat(mall(0, "--data", data.toString(), "status")).contains("9080,9088", "16432");
        forget();
        assertThat(mall(0, "status", "--data=" + data)).contains("9080,9088", "16432");
    }

    @Test
    void a_new_directory_is_created_and_named_in_hints() {
        var directory = data.resolve("second mall").toString();
        mall(0, "status", "--data", directory);
        forget();

        assertThat(mall(1, "demo", "coupons", "--data", directory))
                .contains("start it with ./mall --data '" + directory + "' up");
    }

    @Test
    void a_directory_with_other_files_is_left_alone() throws IOException {
        var own = Files.createDirectories(data.resolve("data/photos"));

        assertThat(mall(1, "up", "--fresh", "--data", data.toString()))
                .contains("it has other files");
        assertThat(data.toFile().list()).containsExactly("data");
        assertThat(own).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "--country=de, This mall sells in FR",
        "--country=France, Unknown country France; choose from AT",
        "--port-offset=2000, Browsers refuse to connect to port 10080",
        "--port=6000, Browsers refuse to connect to port 6000",
        "--port-offset=-1, --port-offset must be between 0 and 46000",
        "--port=0, --port must be between 1 and 65535"
    })
    void a_wrong_option_changes_nothing(String option, String message) throws IOException {
        var home = new MallHome(data, data);
        var french = Settings.DEFAULT.withCountry("FR");
        french.save(home);
        Files.createDirectory(home.data().resolve("postgres"));

        assertThat(mall(1, "up", option, "--data", data.toString())).contains(message);
        assertThat(Settings.load(home)).contains(french);
    }

    private static String mall(int exitCode, String... arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int actual = Mall.commandLine().setOut(writer).setErr(writer).execute(arguments);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }
}
