package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.StockCommandHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Times each import, and the sales during it. The targets are for two idle cores.
class LargeImportBenchmark extends LargeImportIT {

    private final List<Duration> sales = new ArrayList<>();

    LargeImportBenchmark(
            StockCommandHandler commands,
            JdbcClient jdbc,
            TransactionOperations transaction,
            @LocalServerPort int port) {
        super(commands, jdbc, transaction, port);
    }

    @Override
    String importWhileSelling(byte[] file, ProductId onSale) {
        sales.clear();
        long start = System.nanoTime();
        var counts = super.importWhileSelling(file, onSale);
        var elapsed = Duration.ofNanos(System.nanoTime() - start);
        var slowest = Collections.max(sales);
        System.out.printf(
                "The import took %d s, and the slowest of %d sales %d ms.%n",
                elapsed.toSeconds(), sales.size(), slowest.toMillis());
        assertThat(elapsed).as("the import").isLessThan(Duration.ofMinutes(1));
        assertThat(slowest).as("the slowest sale").isLessThan(Duration.ofSeconds(3));
        return counts;
    }

    @Override
    void sell(ProductId wine) {
        long start = System.nanoTime();
        super.sell(wine);
        sales.add(Duration.ofNanos(System.nanoTime() - start));
    }
}
