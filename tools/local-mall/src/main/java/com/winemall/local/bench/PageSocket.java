package com.winemall.local.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The WebSocket of one page (RFC 6455), as far as the frontend uses it. A virtual thread can wait
/// on it, and ten thousand of them cost less CPU than with the JDK's client.
final class PageSocket implements AutoCloseable {

    static final String PATH = "/api/orders/live";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int LENGTH_IN_TWO_BYTES = 126;
    private static final int LENGTH_IN_EIGHT_BYTES = 127;

    private final Socket socket;
    private final DataInputStream in;

    private PageSocket(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1024));
    }

    /// @throws IOException also if the gateway rejects it
    static PageSocket open(Network network, String cookies) throws IOException {
        var opened = new PageSocket(network.connect());
        try {
            opened.handshake(network.host(), cookies);
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    private void handshake(String host, String cookies) throws IOException {
        var request =
                """
                GET %s HTTP/1.1\r
                Host: %s\r
                Origin: http://%2$s\r
                Cookie: %s\r
                Connection: Upgrade\r
                Upgrade: websocket\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r
                \r
                """
                        .formatted(PATH, host, cookies);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.getOutputStream().write(request.getBytes(UTF_8));
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        if (head.indexOf("HTTP/1.1 101") != 0) {
            throw new IOException(head.substring(0, head.indexOf("\r")));
        }
    }

    void send(String text) throws IOException {
        write(TEXT, text.getBytes(UTF_8));
    }

    /// Waits for a text frame, and replies to pings meanwhile.
    ///
    /// @param until the deadline, in epoch milliseconds
    /// @return null if the time is over
    /// @throws IOException if the connection has ended
    @Nullable String receive(long until) throws IOException {
        for (long remaining = until - System.currentTimeMillis();
                remaining > 0;
                remaining = until - System.currentTimeMillis()) {
            int opcode;
            try {
                socket.setSoTimeout((int) Math.min(remaining, Integer.MAX_VALUE));
                opcode = in.readUnsignedByte() & ~FINAL;
            } catch (SocketTimeoutException _) {
                continue;
            }
            var payload = payload();
            switch (opcode) {
                case TEXT -> {
                    return new String(payload, UTF_8);
                }
                case PING -> write(PONG, payload);
                case CLOSE -> throw new EOFException("closed by the gateway");
                default -> throw new IOException("unexpected opcode " + opcode);
            }
        }
        return null;
    }

    private byte[] payload() throws IOException {
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        int length = in.readUnsignedByte();
        var payload =
                new byte
                        [switch (length) {
                            case LENGTH_IN_TWO_BYTES -> in.readUnsignedShort();
                            case LENGTH_IN_EIGHT_BYTES -> Math.toIntExact(in.readLong());
                            default -> length;
                        }];
        in.readFully(payload);
        return payload;
    }

    private void write(int opcode, byte[] payload) throws IOException {
        var mask = new byte[] {1, 2, 3, 4};
        var frame = ByteBuffer.allocate(payload.length + 8).put((byte) (FINAL | opcode));
        if (payload.length < LENGTH_IN_TWO_BYTES) {
            frame.put((byte) (MASKED | payload.length));
        } else {
            frame.put((byte) (MASKED | LENGTH_IN_TWO_BYTES)).putShort((short) payload.length);
        }
        frame.put(mask);
        for (int i = 0; i < payload.length; i++) {
            frame.put((byte) (payload[i] ^ mask[i % mask.length]));
        }
        socket.getOutputStream().write(frame.array(), 0, frame.position());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
