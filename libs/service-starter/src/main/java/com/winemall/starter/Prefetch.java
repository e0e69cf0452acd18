package com.winemall.starter;

import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;

/// A read that runs on a virtual thread while its caller does other work. It belongs to the
/// caller's trace, but not to its transaction. A caller that fails does not wait for it.
public final class Prefetch<T> {

    private static final ContextPropagatingTaskDecorator IN_CONTEXT =
            new ContextPropagatingTaskDecorator();

    private final CompletableFuture<T> result;

    private Prefetch(CompletableFuture<T> result) {
        this.result = result;
    }

    public static <T> Prefetch<T> start(Supplier<T> read) {
        return new Prefetch<>(
                CompletableFuture.supplyAsync(
                        read, it -> Thread.startVirtualThread(IN_CONTEXT.decorate(it))));
    }

    /// Reads each element while the caller works on the one before it.
    public static <T> Iterable<T> oneAhead(Iterable<T> elements) {
        return () -> new OneAhead<>(elements.iterator());
    }

    /// Waits for the result, or throws what the read has thrown.
    public T get() {
        return Futures.join(result);
    }

    private static final class OneAhead<T> implements Iterator<T> {

        private final Iterator<T> source;
        private Prefetch<Optional<T>> next;

        OneAhead(Iterator<T> source) {
            this.source = source;
            this.next = nextOf(source);
        }

        @Override
        public boolean hasNext() {
            return next.get().isPresent();
        }

        @Override
        public T next() {
            var element = next.get().orElseThrow();
            next = nextOf(source);
            return element;
        }

        private static <T> Prefetch<Optional<T>> nextOf(Iterator<T> source) {
            return start(() -> source.hasNext() ? Optional.of(source.next()) : Optional.empty());
        }
    }
}
