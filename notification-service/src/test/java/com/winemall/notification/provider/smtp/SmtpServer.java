package com.winemall.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;

/// SubEtha's SMTP server on a free port. A test can make it reject a command, or keep silent.
final class SmtpServer implements AutoCloseable {

    static final String USERNAME = "shop";
    static final String PASSWORD = "the password of the shop";

    private final List<MimeMessage> received = new CopyOnWriteArrayList<>();
    private final Map<SmtpRejection.Step, Behaviour> behaviours = new ConcurrentHashMap<>();
    private final CountDownLatch silent = new CountDownLatch(1);
    private final CountDownLatch resumed = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final SMTPServer server;

    private interface Behaviour {
        void run() throws RejectException;
    }

    SmtpServer(UnaryOperator<SMTPServer.Builder> options) {
        var builder =
                SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .hostName("localhost")
                        .insertReceivedHeaders(false)
                        .messageHandlerFactory(_ -> new Handler())
                        .authenticationHandlerFactory(
                                new EasyAuthenticationHandlerFactory((name, password, _) -> {
                                    if (!name.equals(USERNAME) || !password.equals(PASSWORD)) {
                                        throw new LoginFailedException();
                                    }
                                }));
        server = options.apply(builder).build();
        server.start();
    }

    /// Makes a self-signed certificate for `localhost`, and a bundle that has and trusts it.
    static SslBundle certificate(Path directory) throws IOException, InterruptedException {
        var file = directory.resolve("localhost.p12").toString();
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var process =
                new ProcessBuilder(
                                keytool,
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=localhost",
                                "-ext",
                                "san=dns:localhost",
                                "-keystore",
                                file,
                                "-storepass",
                                PASSWORD)
                        .start();
        assertThat(process.waitFor()).isZero();
        var store = JksSslStoreDetails.forLocation("file:" + file).withPassword(PASSWORD);
        return SslBundle.of(new JksSslStoreBundle(store, store), SslBundleKey.of(PASSWORD));
    }

    int port() {
        return server.getPortAllocated();
    }

    /// The emails whose whole text has arrived, whatever the server has replied.
    List<MimeMessage> received() {
        return List.copyOf(received);
    }

    void reject(SmtpRejection.Step step, int code, String text) {
        behaviours.put(
                step,
                () -> {
                    throw new RejectException(code, text);
                });
    }

    /// Does not respond to this step until [#resumeReplies] is called.
    void suspendReplies(SmtpRejection.Step step) {
        behaviours.put(
                step,
                () -> {
                    silent.countDown();
                    try {
                        resumed.await();
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Returns when a client waits for the reply that [#suspendReplies] holds back.
    void awaitSilence() throws InterruptedException {
        assertThat(silent.await(10, TimeUnit.SECONDS)).isTrue();
    }

    /// Replies at last, and returns when that dialogue has ended.
    void resumeReplies() throws InterruptedException {
        resumed.countDown();
        assertThat(ended.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Override
    public void close() {
        resumed.countDown();
        server.stop();
    }

    private final class Handler implements MessageHandler {

        @Override
        public void from(String address) throws RejectException {
            behave(SmtpRejection.Step.SENDER);
        }

        @Override
        public void recipient(String address) throws RejectException {
            behave(SmtpRejection.Step.RECIPIENT);
        }

        @Override
        public String data(InputStream text) throws RejectException, IOException {
            try {
                received.add(new MimeMessage(null, new ByteArrayInputStream(text.readAllBytes())));
            } catch (MessagingException e) {
                throw new IOException(e);
            }
            behave(SmtpRejection.Step.TEXT);
            return null;
        }

        @Override
        public void done() {
            ended.countDown();
        }

        private void behave(SmtpRejection.Step step) throws RejectException {
            behaviours.getOrDefault(step, () -> {}).run();
        }
    }
}
