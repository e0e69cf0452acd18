package com.winemall.user;

import com.winemall.user.password.SaltedEncoder;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/// Counts hashes, and can run a task between a comparison and the use of its result.
public final class WatchedEncoder implements SaltedEncoder {

    private final SaltedEncoder encoder;
    private final AtomicInteger hashes = new AtomicInteger();
    private final AtomicReference<Runnable> interruption = new AtomicReference<>();

    public WatchedEncoder(SaltedEncoder encoder) {
        this.encoder = encoder;
    }

    /// How many hashes an action makes.
    public int hashesOf(Runnable action) {
        int before = hashes.get();
        action.run();
        return hashes.get() - before;
    }

    /// Runs the task once, after the next comparison.
    public void interrupt(Runnable event) {
        interruption.set(event);
    }

    @Override
    public String encode(CharSequence password) {
        hashes.incrementAndGet();
        return Objects.requireNonNull(encoder.encode(password));
    }

    @Override
    public String encode(String password, byte[] salt) {
        hashes.incrementAndGet();
        return encoder.encode(password, salt);
    }

    @Override
    public boolean matches(CharSequence password, String hash) {
        hashes.incrementAndGet();
        boolean matches = encoder.matches(password, hash);
        Optional.ofNullable(interruption.getAndSet(null)).ifPresent(Runnable::run);
        return matches;
    }
}
